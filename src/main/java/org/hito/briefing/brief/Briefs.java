package org.hito.briefing.brief;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.briefing.brief.Brief.Section;
import org.hito.briefing.brief.SubmissionReader.Facts;
import org.hito.briefing.brief.SubmissionReader.Previous;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.Opinion;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.advisory.OutdatedOpinions;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundList;
import org.hito.creation.revision.RevisionComparison;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.workflow.task.answer.AnswerDifference;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Composes the brief of a matter, the summary that a council member reads before voting, for the current user.
 */
@Component
public class Briefs {

    private static final int MAX_LINES = 3;
    private static final int MAX_LINE_LENGTH = 200;

    private final List<SubmissionReader> readers;
    private final RoundList rounds;
    private final InitiativeHealth health;
    private final Consultations consultations;
    private final PreviousDecisionSections previousDecisionSections;
    private final BriefTexts texts;
    private final OutdatedOpinions outdatedOpinions;
    private final FundingPeriods funding;
    private final MatterComparison comparison;
    private final RevisionComparison revisions;
    private final Contributions contributions;

    Briefs(
            List<SubmissionReader> readers,
            RoundList rounds,
            InitiativeHealth health,
            Consultations consultations,
            PreviousDecisionSections previousDecisionSections,
            BriefTexts texts,
            OutdatedOpinions outdatedOpinions,
            FundingPeriods funding,
            MatterComparison comparison,
            RevisionComparison revisions,
            Contributions contributions) {
        this.readers = readers;
        this.rounds = rounds;
        this.health = health;
        this.consultations = consultations;
        this.previousDecisionSections = previousDecisionSections;
        this.texts = texts;
        this.outdatedOpinions = outdatedOpinions;
        this.funding = funding;
        this.comparison = comparison;
        this.revisions = revisions;
        this.contributions = contributions;
    }

    /** The caller has checked that the user sees the item and is not recused from it. */
    public Brief of(UUID itemId) {
        Item item = rounds.item(itemId);
        UUID initiative = item.initiative();
        if (initiative == null) {
            Previous previous = comparison.previous(item);
            return brief(
                    item, List.of(changedFigures(previous)), List.of(), previous, List.of(), MissingNode.getInstance());
        }
        Optional<Facts> facts = facts(item, initiative);
        Optional<Health> status =
                Optional.ofNullable(health.of(List.of(initiative)).get(initiative));
        List<Line> amounts = new ArrayList<>(facts.map(Facts::amounts).orElse(List.of()));
        List<Brief.Chart> charts = new ArrayList<>(facts.map(Facts::charts).orElse(List.of()));
        if (item.kind() != ItemKind.PROJECT && status.isPresent()) {
            for (Funds funds : YearReader.yearOf(item)
                    .map(it -> fundsOfYear(initiative, it))
                    .orElseGet(() -> funds(status.get()))) {
                amounts.add(line(funds));
                charts.add(chart(funds));
            }
        }
        Previous previous = facts.isPresent() ? facts.get().previous() : comparison.previous(item);
        List<Section> money = List.of(
                section("brief.amounts", amounts),
                section("funding.applications", applications(initiative, item.project())),
                changedFigures(previous));
        List<Section> findings = List.of(
                new Section(texts.get("brief.gaps"), facts.map(Facts::gaps).orElse(List.of())),
                new Section(
                        texts.get("brief.counted"), facts.map(Facts::counted).orElse(List.of())),
                new Section(
                        texts.get("brief.outdated"),
                        facts.map(Facts::outdatedReviews).orElse(List.of())),
                section("brief.risks", facts.map(it -> risks(it, item)).orElse(List.of())),
                section(
                        "brief.opinion",
                        facts.map(it -> opinion(initiative, it, item.submittedAt()))
                                .orElse(List.of())),
                section("brief.status", status.map(this::status).orElse(List.of())));
        return brief(
                item, money, findings, previous, charts, facts.map(Facts::map).orElse(MissingNode.getInstance()));
    }

    /** All of them, because any one may decide the vote. */
    private Section changedFigures(@Nullable Previous previous) {
        List<Line> lines = Stream.ofNullable(previous)
                .flatMap(it -> it.figures().stream())
                .map(it -> Line.of(
                        it.field(),
                        texts.get(
                                "brief.figures.change",
                                figure(it.before(), "brief.added"),
                                figure(it.after(), "brief.removed"))))
                .toList();
        return new Section(texts.get("brief.figures"), lines, true);
    }

    private String figure(String lines, String keyIfEmpty) {
        return lines.isEmpty() ? texts.get(keyIfEmpty) : lines.replace("\n", ", ");
    }

    private Brief brief(
            Item item,
            List<Section> money,
            List<Section> findings,
            @Nullable Previous previous,
            List<Brief.Chart> charts,
            JsonNode map) {
        return new Brief(
                filled(money),
                filled(findings),
                filled(previousDecisionSections.of(item, previous)),
                previous == null ? null : previous.changes(),
                revisions.of(item).orElse(null),
                charts,
                revisions.map(item).orElse(map));
    }

    private Optional<Facts> facts(Item item, UUID initiative) {
        try {
            return readers.stream()
                    .filter(it -> it.kind() == item.kind())
                    .findFirst()
                    .flatMap(reader -> IfPermitted.read(() -> reader.read(item, initiative)))
                    .flatMap(Function.identity());
        } catch (JacksonException corrupted) {
            // The tamper comparison reports a corrupted document. The page of the vote must still open.
            return Optional.empty();
        }
    }

    /** @param key of the sentence that states a known need */
    private record Funds(String title, Health.Money money, String key) {}

    private List<Funds> funds(Health status) {
        return status.money().stream()
                .map(it -> new Funds(texts.get("brief.funds.title", it.currency()), it, "brief.funds.all"))
                .toList();
    }

    /** Until a plan is approved, the year's need is only the estimate of phase III, and the plan's own cost says more. */
    private List<Funds> fundsOfYear(UUID initiative, int year) {
        FundingPeriod period = funding.of(initiative, year);
        return Health.Money.of(period.totals(), period.gap()).stream()
                .map(it -> new Funds(
                        texts.get("brief.funds.year", String.valueOf(year), it.currency()),
                        it,
                        period.planned() ? "brief.funds.needed" : "brief.funds"))
                .toList();
    }

    private Brief.Chart chart(Funds funds) {
        Health.Money money = funds.money();
        List<Brief.Bar> bars = new ArrayList<>();
        Optional.ofNullable(money.needed())
                .filter(_ -> !funds.key().equals("brief.funds"))
                .ifPresent(it -> bars.add(texts.bar(texts.get("brief.chart.needed"), it, money.currency())));
        bars.add(texts.bar(texts.get("brief.chart.pledged"), money.pledged(), money.currency()));
        bars.add(texts.bar(texts.get("brief.chart.received"), money.received(), money.currency()));
        return new Brief.Chart(funds.title(), bars, 0);
    }

    private Line line(Funds funds) {
        Health.Money money = funds.money();
        return Line.of(
                funds.title(),
                texts.get(
                        money.needed() != null ? funds.key() : "brief.funds",
                        texts.number(money.pledged()),
                        texts.number(money.received()),
                        texts.number(money.needed()),
                        texts.number(money.gap()),
                        texts.number(money.missing()),
                        money.gap().signum()));
    }

    /** Councils read totals, so no funder is named. A matter that is no project has those for operations. */
    private List<Line> applications(UUID initiative, @Nullable UUID project) {
        return contributions.applications(initiative).stream()
                .filter(it -> it.status() == ContributionStatus.APPLIED && Objects.equals(it.project(), project))
                .sorted(Comparator.comparing(it -> Objects.requireNonNull(it.decisionDue())))
                .collect(Collectors.groupingBy(Contribution::currency, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(all -> Line.of(
                        texts.money(
                                all.stream().map(Contribution::amount).reduce(BigDecimal.ZERO, BigDecimal::add),
                                all.getFirst().currency()),
                        texts.get(
                                "brief.applications",
                                all.size(),
                                texts.day(Objects.requireNonNull(all.getFirst().decisionDue())))))
                .toList();
    }

    /** Only the form of a milestone has always asked for them. */
    private List<Line> risks(Facts facts, Item item) {
        return facts.risks().isEmpty() && item.kind() == ItemKind.MILESTONE
                ? List.of(Line.of(texts.get("brief.risks.none")))
                : facts.risks();
    }

    private List<Line> opinion(UUID initiative, Facts facts, Instant submitted) {
        return consultations.in(initiative).stream()
                .filter(facts.consultation().and(it -> !it.open()))
                .max(Comparator.comparing(OpinionRequest::askedAt))
                .map(it -> opinion(it, outdatedOpinions.changedUntil(it, submitted)))
                .orElseGet(() -> List.of(Line.of(texts.get("brief.opinion.none"))));
    }

    /** What has changed since, then the count, then the objections, then the remarks. */
    private List<Line> opinion(OpinionRequest request, List<AnswerDifference> changes) {
        List<String> counts = new ArrayList<>();
        List<Line> lines = new ArrayList<>();
        for (Opinion opinion : Opinion.values()) {
            List<Line> given = request.advisers().stream()
                    .flatMap(adviser -> Stream.ofNullable(adviser.given())
                            .filter(it -> it.opinion() == opinion)
                            .map(it -> Line.of(adviser.institution(), it.grounds())))
                    .toList();
            if (!given.isEmpty()) {
                counts.add(texts.get("Opinion." + opinion) + ": " + given.size() + ".");
            }
            if (opinion != Opinion.FAVOURABLE) {
                lines.addAll(0, given);
            }
        }
        lines.add(
                0,
                Line.of(texts.get(
                        "brief.opinion.count",
                        request.given(),
                        request.advisers().size(),
                        String.join(" ", counts))));
        if (!changes.isEmpty()) {
            lines.add(0, Line.of(texts.get("brief.opinion.outdated"), SubmissionReader.questions(changes)));
        }
        return lines;
    }

    private List<Line> status(Health status) {
        String dimensions = status.dimensions().stream()
                .filter(it -> it.level().needsAttention())
                .map(it -> texts.get("health.dimension." + it.name()) + " ("
                        + texts.get("health.level." + it.level()).toLowerCase(Locale.ROOT) + ")")
                .collect(Collectors.joining(", "));
        Line overall = Line.of(
                texts.get("health.level." + status.overall()),
                dimensions.isEmpty() ? texts.get("brief.status.clear") : dimensions);
        return Stream.concat(Stream.of(overall), status.reasons().stream().map(it -> Line.of(it.text())))
                .toList();
    }

    private Section section(String key, List<Line> lines) {
        Stream<Line> shown = lines.stream()
                .limit(MAX_LINES)
                .map(it -> new Line(
                        it.label(),
                        BriefTexts.shorten(it.text(), MAX_LINE_LENGTH),
                        BriefTexts.shorten(it.note(), MAX_LINE_LENGTH)));
        Stream<Line> rest = lines.size() > MAX_LINES
                ? Stream.of(Line.of(texts.get("brief.more", lines.size() - MAX_LINES)))
                : Stream.empty();
        return new Section(texts.get(key), Stream.concat(shown, rest).toList());
    }

    private static List<Section> filled(List<Section> sections) {
        return sections.stream().filter(it -> !it.lines().isEmpty()).toList();
    }
}
