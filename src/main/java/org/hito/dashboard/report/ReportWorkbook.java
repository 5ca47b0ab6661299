package org.hito.dashboard.report;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.council.item.ItemTitles;
import org.hito.dashboard.cockpit.Cockpit;
import org.hito.dashboard.cockpit.Stations.Station;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The report as a workbook: dates are dates and numbers are numbers, so that others reckon on with them. */
@Component
public class ReportWorkbook {

    private static final String DATE = "yyyy-mm-dd";
    private static final String WHOLE_AMOUNT = "#,##0";
    private static final String AMOUNT = "#,##0.00";
    private static final int NARROW = 16;
    private static final int WIDE = 48;
    private static final Set<String> SENTENCES = Set.of("what", "decision", "done");

    private final ReportWords words;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;

    ReportWorkbook(ReportWords words, ItemTitles titles, CommunityCalendar calendar) {
        this.words = words;
        this.titles = titles;
        this.calendar = calendar;
    }

    public void write(List<Chapter> chapters, OutputStream to) throws IOException {
        try (Workbook workbook = new Workbook(to, "Hito", "1.0")) {
            Sheet all = sheet(
                    workbook,
                    "all",
                    "initiative",
                    "reference",
                    "phase",
                    "milestone",
                    "planned",
                    "expected",
                    "late",
                    "first",
                    "moved");
            Sheet milestones = sheet(
                    workbook,
                    "milestones",
                    "initiative",
                    "milestone",
                    "planned",
                    "expected",
                    "reached",
                    "first",
                    "moved",
                    "elsewhere");
            Sheet waiting = sheet(workbook, "waiting", "initiative", "what", "who", "since", "until");
            Sheet money = sheet(workbook, "money", "initiative", "currency", "needed", "promised", "received", "spent");
            Sheet decisions = sheet(workbook, "decisions", "initiative", "decision", "outcome", "day");
            Sheet done = sheet(workbook, "done", "initiative", "day", "done");
            for (Chapter chapter : chapters) {
                Cockpit.Line line = chapter.line();
                String name = line.initiative().name();
                all.row(name, line.initiative().reference(), words.standing(line));
                ReportWords.next(line)
                        .ifPresent(it -> all.more(
                                it.milestone().phase().milestone(),
                                it.milestone().planned(),
                                expected(it),
                                line.lateBy(),
                                words.moved(line, it).from(),
                                words.moved(line, it).workingDays()));
                for (Station it : line.stations()) {
                    // what was decided elsewhere was not planned here
                    boolean elsewhere = it.milestone().broughtIn();
                    milestones.row(
                            name,
                            it.milestone().phase().milestone(),
                            elsewhere ? null : it.milestone().planned(),
                            expected(it),
                            it.reached(),
                            elsewhere ? null : words.moved(line, it).from(),
                            elsewhere ? null : words.moved(line, it).workingDays(),
                            elsewhere ? words.say("platform.phase.elsewhere") : "");
                }
                line.waiting()
                        .forEach(it -> waiting.row(
                                name,
                                it.what(),
                                String.join(", ", it.who()),
                                calendar.dayOf(it.since()),
                                it.due() == null ? null : calendar.dayOf(it.due())));
                line.money()
                        .forEach(it ->
                                money.row(name, it.currency(), it.needed(), it.pledged(), it.received(), it.spent()));
                chapter.decisions()
                        .forEach(it -> decisions.row(
                                name,
                                titles.say(it.title()),
                                words.say("status." + it.outcome()),
                                calendar.dayOf(it.decidedAt())));
                chapter.done().forEach(it -> done.row(name, it.day(), it.sentence()));
            }
            chapters.stream()
                    .filter(Chapter::changed)
                    .forEach(it -> all.row(it.line().initiative().name(), words.say("integrity.warning")));
        }
    }

    /** A date, or why nobody can name one. */
    private @Nullable Object expected(Station it) {
        return it.expected() == null && it.why() != null ? words.expected(it) : it.expected();
    }

    private Sheet sheet(Workbook workbook, String name, String... columns) {
        Worksheet sheet = workbook.newWorksheet(words.say("portfolio.report." + name));
        List<String> headings = words.headings(columns);
        for (int i = 0; i < headings.size(); i++) {
            sheet.inlineString(0, i, headings.get(i));
            sheet.width(i, i == 0 || SENTENCES.contains(columns[i]) ? WIDE : NARROW);
        }
        sheet.range(0, 0, 0, headings.size() - 1).style().bold().set();
        sheet.freezePane(0, 1);
        return new Sheet(sheet);
    }

    /** Writes row after row; what people typed is never a formula. */
    private static final class Sheet {

        private final Worksheet sheet;
        private int row;
        private int column;

        Sheet(Worksheet sheet) {
            this.sheet = sheet;
        }

        void row(@Nullable Object... values) {
            row++;
            column = 0;
            more(values);
        }

        /** Goes on in the same row. */
        void more(@Nullable Object... values) {
            for (Object value : values) {
                if (value != null) {
                    put(value);
                }
                column++;
            }
        }

        private void put(Object value) {
            if (value instanceof LocalDate day) {
                sheet.value(row, column, day);
                sheet.style(row, column).format(DATE).set();
            } else if (value instanceof BigDecimal amount) {
                sheet.value(row, column, amount);
                sheet.style(row, column)
                        .format(amount.scale() <= 0 ? WHOLE_AMOUNT : AMOUNT)
                        .set();
            } else if (value instanceof Integer number) {
                sheet.value(row, column, number);
            } else {
                sheet.inlineString(row, column, value.toString());
            }
        }
    }
}
