package org.hito.dashboard.report;

import static org.hito.dashboard.report.ReportRows.row;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.hito.dashboard.Achievements;
import org.hito.dashboard.report.ReportAchievements.Item;
import org.hito.dashboard.report.ReportAchievements.Numbers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lays out what firms gained (sales, joint purchases, services) for the management report: as headline numbers, and as a
 * table whose columns add up.
 */
@Component
public class AchievementRows {

    public record Headline(String value, String label) {}

    /** The sales follow these columns, one for each currency. */
    private static final List<String> COLUMNS =
            List.of("initiative", "firms", "in-base", "base", "base-share", "served", "purchases");

    private final ReportText text;

    AchievementRows(ReportText text) {
        this.text = text;
    }

    /** The totals. If only some initiatives have a business base, its share says how many they are. */
    public List<Headline> totalHeadlines(ReportAchievements achievements) {
        List<Item> items = achievements.initiatives();
        long withBase =
                items.stream().filter(it -> it.numbers().baseFirms() > 0).count();
        return headlines(achievements.total(), withBase, items.size());
    }

    /** Leaves out what an initiative does not have, such as a plan. */
    public List<Headline> headlines(PeriodResults results) {
        List<Headline> all = new ArrayList<>();
        if (results.indicators() > 0) {
            all.add(new Headline(
                    text.get("report.share", results.indicatorsOnTarget(), results.indicators()),
                    text.get("report.indicators-on-target")));
        }
        if (results.actions() > 0) {
            all.add(new Headline(
                    text.get("report.share", results.actionsDone(), results.actions()),
                    text.get("report.actions-done")));
        }
        if (results.projectsDelivered() > 0) {
            all.add(new Headline(String.valueOf(results.projectsDelivered()), text.get("report.projects-delivered")));
        }
        return all;
    }

    /** Only the numbers that are not zero. */
    List<Headline> headlines(Numbers numbers) {
        return headlines(numbers, 1, 1);
    }

    private List<Headline> headlines(Numbers numbers, long withBase, int initiatives) {
        List<Headline> all = new ArrayList<>();
        numbers.sales()
                .forEach((currency, amount) ->
                        all.add(new Headline(text.format(amount), text.get("report.sales", currency))));
        if (numbers.jointPurchases().signum() > 0) {
            all.add(new Headline(text.format(numbers.jointPurchases()), text.heading("purchases")));
        }
        if (numbers.firmsServed() > 0) {
            all.add(new Headline(text.format(numbers.firmsServed()), text.heading("served")));
        }
        if (numbers.baseShare() != null) {
            all.add(new Headline(
                    text.get("report.percent", text.format(percent(numbers))),
                    text.get(
                            withBase < initiatives ? "report.base.partial" : "report.base",
                            text.format(numbers.participantsInBase()),
                            text.format(numbers.baseFirms()),
                            withBase,
                            initiatives)));
        }
        return all;
    }

    /** Says why numbers are missing; empty if none is. */
    public String note(Numbers numbers) {
        if (numbers.salesWithheld()) {
            return text.get("report.sales.withheld", Achievements.MIN_SELLERS);
        }
        return headlines(numbers).isEmpty() ? text.get("report.achievements.none") : "";
    }

    /** For the table, whose empty cells could otherwise be read as no sales. */
    String withheldNote(ReportAchievements achievements) {
        return achievements.total().salesWithheld() ? note(achievements.total()) : "";
    }

    /** Empty if the table would only repeat the headline numbers. */
    public Optional<ReportTable> table(ReportAchievements achievements) {
        if (achievements.initiatives().size() < 2
                || headlines(achievements.total()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(text.tableWithHeadings(
                        text.get("report.achievements.each"),
                        headings(achievements),
                        rows(achievements),
                        withheldNote(achievements))
                .withTotal());
    }

    List<String> headings(ReportAchievements achievements) {
        return Stream.concat(
                        COLUMNS.stream().map(text::heading),
                        achievements.total().sales().keySet().stream().map(it -> text.get("report.sales", it)))
                .toList();
    }

    /** A row before the total subtracts the firms that several initiatives have counted. */
    List<List<Object>> rows(ReportAchievements achievements) {
        Set<String> currencies = achievements.total().sales().keySet();
        List<List<Object>> rows = new ArrayList<>();
        achievements.initiatives().forEach(it -> rows.add(cells(it.name(), it.numbers(), currencies)));
        Numbers repeated = new Numbers(
                Map.of(),
                false,
                BigDecimal.ZERO,
                overlap(achievements, Numbers::firmsServed),
                overlap(achievements, Numbers::participants),
                overlap(achievements, Numbers::participantsInBase),
                overlap(achievements, Numbers::baseFirms),
                null,
                true);
        if (repeated.firmsServed() + repeated.participants() + repeated.baseFirms() < 0) {
            rows.add(cells(text.get("report.repeated"), repeated, currencies));
        }
        rows.add(cells(text.get("report.total"), achievements.total(), currencies));
        return rows;
    }

    private static int overlap(ReportAchievements achievements, ToIntFunction<Numbers> count) {
        return count.applyAsInt(achievements.total())
                - achievements.initiatives().stream()
                        .map(Item::numbers)
                        .mapToInt(count)
                        .sum();
    }

    private List<Object> cells(String name, Numbers numbers, Set<String> currencies) {
        boolean hasBase = numbers.baseFirms() != 0;
        String unknown = numbers.firmsRecorded() ? null : text.get("report.not-recorded");
        List<Object> cells = new ArrayList<>(row(
                name,
                unknown == null ? numbers.participants() : unknown,
                hasBase ? numbers.participantsInBase() : null,
                hasBase ? numbers.baseFirms() : unknown,
                percent(numbers),
                numbers.firmsServed(),
                numbers.jointPurchases().signum() == 0 ? null : numbers.jointPurchases()));
        currencies.forEach(it -> cells.addAll(row(numbers.sales().get(it))));
        return cells;
    }

    private static @Nullable BigDecimal percent(Numbers numbers) {
        BigDecimal share = numbers.baseShare();
        return share == null ? null : share.movePointRight(2);
    }
}
