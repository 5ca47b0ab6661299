package org.hito.dashboard.report;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.dashboard.cockpit.Cockpit;
import org.hito.dashboard.cockpit.Stations.Station;
import org.hito.identity.community.Logos;
import org.hito.platform.CommunityProfile;
import org.hito.platform.PdfPrinter;
import org.hito.platform.PdfSheet;
import org.hito.platform.web.Moments;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** The report on paper: all initiatives on one page in front, then each on its own. */
@Component
public class ReportPaper {

    /** @param rows cells in the order of the headings; the first one names the row */
    public record Table(String title, List<String> headings, List<List<String>> rows) {}

    /** @param note phase and how it stands */
    public record Part(String name, String note, List<Table> tables, List<String> done) {}

    /** In percent of the whole report: laying out comes before the first page is drawn, and packing after the last one. */
    private static final int LAID_OUT = 30;

    private static final int DRAWN = 65;

    private final ReportWords words;
    private final ItemTitles titles;
    private final Moments moments;
    private final PdfPrinter printer;
    private final Clock clock;
    private final CommunityProfile community;
    private final Logos logos;
    private final ReportProgress progress;

    ReportPaper(
            ReportWords words,
            ItemTitles titles,
            Moments moments,
            PdfPrinter printer,
            Clock clock,
            CommunityProfile community,
            Logos logos,
            ReportProgress progress) {
        this.words = words;
        this.titles = titles;
        this.moments = moments;
        this.printer = printer;
        this.clock = clock;
        this.community = community;
        this.logos = logos;
        this.progress = progress;
    }

    public byte[] print(List<Chapter> chapters, LocalDate from, LocalDate to) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = Map.of(
                "language", language.getLanguage(),
                "title", words.say("portfolio.report.title", community.name()),
                "period", words.say("portfolio.report.period", moments.day(from), moments.day(to)),
                "colour", community.onPaper().hex(),
                "owner", community.name(),
                "logo", logos.asAddress(community.logo()),
                "front", front(chapters),
                "parts", chapters.stream().map(this::part).toList());
        return printer.print(
                new PdfSheet("portfolio/report-paper", values, language, UUID.randomUUID(), clock.instant()),
                page -> progress.tell(LAID_OUT
                        + (DRAWN - LAID_OUT) * Math.min(page, chapters.size()) / Math.max(1, chapters.size())));
    }

    private Table front(List<Chapter> chapters) {
        return new Table(
                // the title of the paper stands right above it
                "",
                words.headings("initiative", "phase", "milestone", "first", "planned", "expected", "late"),
                chapters.stream()
                        .map(Chapter::line)
                        .map(it -> Stream.concat(
                                        Stream.of(it.initiative().name(), words.standing(it)),
                                        ReportWords.next(it)
                                                .map(next -> Stream.of(
                                                        next.milestone().phase().milestone(),
                                                        words.first(it, next),
                                                        words.day(
                                                                next.milestone().planned()),
                                                        words.expected(next),
                                                        it.lateBy() == 0 ? "" : String.valueOf(it.lateBy())))
                                                .orElse(Stream.of("", "", "", "", "")))
                                .toList())
                        .toList());
    }

    private String late(Cockpit.Line line) {
        return line.lateBy() == 0 ? "" : words.say("portfolio.cockpit.late", line.lateBy());
    }

    private Part part(Chapter chapter) {
        Cockpit.Line line = chapter.line();
        List<Table> tables = Stream.of(milestones(line), waiting(line), money(line), decisions(chapter))
                .filter(it -> !it.rows().isEmpty())
                .toList();
        String late = late(line);
        Part all = new Part(
                line.initiative().name(),
                line.initiative().reference() + " · " + words.standing(line) + (late.isEmpty() ? "" : " · " + late)
                        + (chapter.changed() ? " · " + words.say("integrity.warning.short") : ""),
                tables,
                chapter.done().stream()
                        .map(it -> moments.day(it.day()) + ": " + it.sentence())
                        .toList());
        return OnePage.of(all, words);
    }

    private Table milestones(Cockpit.Line line) {
        return new Table(
                words.say("portfolio.report.milestones"),
                words.headings("milestone", "planned", "expected", "reached"),
                line.stations().stream().map(it -> milestone(line, it)).toList());
    }

    private List<String> milestone(Cockpit.Line line, Station it) {
        return List.of(
                words.milestone(line, it),
                // what was decided elsewhere was not planned here
                it.milestone().broughtIn() ? "–" : words.day(it.milestone().planned()),
                words.expected(it),
                words.reached(it));
    }

    private Table waiting(Cockpit.Line line) {
        return new Table(
                words.say("portfolio.report.waiting"),
                words.headings("what", "who", "since", "until"),
                line.waiting().stream()
                        .map(it -> List.of(
                                it.what(),
                                String.join(", ", it.who()),
                                words.day(it.since()),
                                it.due() == null ? "" : words.day(it.due())))
                        .toList());
    }

    private Table money(Cockpit.Line line) {
        return new Table(
                words.say("portfolio.report.money"),
                words.headings("currency", "needed", "promised", "received", "spent"),
                line.money().stream()
                        .map(it -> List.of(
                                it.currency(),
                                words.amount(it.needed()),
                                words.amount(it.pledged()),
                                words.amount(it.received()),
                                words.amount(it.spent())))
                        .toList());
    }

    private Table decisions(Chapter chapter) {
        return new Table(
                words.say("portfolio.report.decisions"),
                words.headings("decision", "outcome", "day"),
                chapter.decisions().stream()
                        .map(it -> List.of(
                                titles.say(it.title()), words.say("status." + it.outcome()), words.day(it.decidedAt())))
                        .toList());
    }
}
