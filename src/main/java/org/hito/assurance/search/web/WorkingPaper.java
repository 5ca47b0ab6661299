package org.hito.assurance.search.web;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.assurance.search.DecisionSample;
import org.hito.assurance.search.ExpenseSample;
import org.hito.assurance.search.GateSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.AsOfTime;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.download.ListExport;
import org.hito.platform.sql.PageOf;
import org.hito.project.decision.GateRegister;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.web.util.UriUtils;

/**
 * Offers a sample as a workbook for the auditor: a sheet with the drawn rows and an empty column for her conclusion, and
 * a sheet that says how to draw them again.
 */
@Component
class WorkingPaper {

    /**
     * @param id what is hashed with the seed
     * @param amount in pesos
     * @param people who decided, voted or recorded it
     */
    private record Line(
            String id,
            LocalDate day,
            @Nullable String initiative,
            String title,
            @Nullable Object detail,
            @Nullable BigDecimal amount,
            @Nullable String council,
            List<String> people,
            String path) {}

    private final RoundList rounds;
    private final DecisionRegister decisions;
    private final GateRegister gates;
    private final People people;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;
    private final PublicUrl publicUrl;

    WorkingPaper(
            RoundList rounds,
            DecisionRegister decisions,
            GateRegister gates,
            People people,
            ItemTitles titles,
            CommunityCalendar calendar,
            PublicUrl publicUrl) {
        this.rounds = rounds;
        this.decisions = decisions;
        this.gates = gates;
        this.people = people;
        this.titles = titles;
        this.calendar = calendar;
        this.publicUrl = publicUrl;
    }

    /** The amount is what the decision released to a project. */
    void offer(Model model, SampleCriteria criteria, DecisionSample.Sample sample) {
        offer(model, criteria, sample.among(), "portfolio.audit.sample.how", () -> {
            List<Decision> drawn = sample.decisions();
            Map<UUID, List<String>> voters =
                    voters(drawn.stream().map(Decision::id).toList());
            Map<UUID, BigDecimal> released =
                    gates.releasedBy(drawn.stream().map(Decision::item).toList());
            return drawn.stream()
                    .map(it -> new Line(
                            it.id().toString(),
                            calendar.dayOf(it.decidedAt()),
                            it.initiative() == null ? null : it.initiative().name(),
                            titles.say(it.title()),
                            ListExport.text("status." + it.outcome()),
                            released.get(it.item()),
                            it.bodyName(),
                            voters.getOrDefault(it.id(), List.of()),
                            "/decisions/" + it.id()));
        });
    }

    void offer(Model model, SampleCriteria criteria, GateSample.Sample sample) {
        offer(model, criteria, sample.among(), "portfolio.audit.sample.gates.how", () -> {
            List<UUID> voted = sample.decisions().stream()
                    .flatMap(it -> Stream.ofNullable(it.round()))
                    .toList();
            Map<UUID, List<String>> voters = voters(voted);
            Map<UUID, String> councils = new HashMap<>();
            decisions.all(voted).forEach(it -> councils.put(it.id(), it.bodyName()));
            return sample.decisions().stream()
                    .map(it -> new Line(
                            it.project() + ":" + it.number(),
                            calendar.dayOf(it.at()),
                            it.initiativeName(),
                            it.gate() + ": " + it.projectName(),
                            it.decision(),
                            it.released(),
                            councils.get(it.round()),
                            it.by() == null ? voters.getOrDefault(it.round(), List.of()) : List.of(it.by()),
                            it.page()));
        });
    }

    void offer(Model model, SampleCriteria criteria, ExpenseSample.Sample sample) {
        offer(model, criteria, sample.candidates().size(), "portfolio.audit.sample.expenses.how", () -> {
            Map<UUID, PersonView> known = people.all(sample.drawn().stream()
                    .flatMap(it -> Stream.ofNullable(it.recordedBy()))
                    .collect(Collectors.toSet()));
            return sample.drawn().stream()
                    .map(it -> new Line(
                            it.id().toString(),
                            it.day(),
                            it.initiativeName(),
                            it.concept(),
                            it.payee(),
                            it.amount(),
                            null,
                            names(Stream.ofNullable(it.recordedBy()), known),
                            it.page()));
        });
    }

    /** @param lines read only for a download */
    private void offer(Model model, SampleCriteria criteria, int among, String method, Supplier<Stream<Line>> lines) {
        if (AsOfTime.read() != null) {
            return;
        }
        boolean expenses = criteria.ofExpenses();
        ListExport<Line> paper = ListExport.<Line>offer(
                        model, "working-paper", _ -> new PageOf<>(lines.get().toList(), null))
                .column("date", Line::day)
                .column("initiative", Line::initiative)
                .column("title", Line::title)
                .column(expenses ? "payee" : "outcome", Line::detail)
                .column(expenses ? "spent-cop" : "released", Line::amount);
        if (!expenses) {
            paper.column("council", Line::council);
        }
        paper.column(expenses ? "enteredBy" : "decided-by", Line::people)
                .column("sample-link", it -> link(it.path()))
                .column("sample-id", Line::id)
                .column("sample-conclusion", _ -> null);
        ListExport.offer(model, "sample-draw", List.of(criteria))
                .column(
                        "sample-of",
                        it -> ListExport.text(
                                "portfolio.audit.sample.of." + it.subject().parameter()))
                .column("sample-seed", SampleCriteria::seed)
                .column("sample-size", SampleCriteria::size)
                .column("sample-from", SampleCriteria::from)
                .column("sample-to", SampleCriteria::to)
                .column("sample-among", _ -> among)
                .column("sample-drawn", _ -> calendar.today())
                .column(
                        "sample-link",
                        it -> link("/audit/sample?of=%s&seed=%s&size=%s&from=%s&to=%s"
                                .formatted(
                                        it.subject().parameter(),
                                        UriUtils.encode(it.seed(), StandardCharsets.UTF_8),
                                        it.size(),
                                        it.from(),
                                        it.to())))
                .column("sample-method", _ -> ListExport.text(method));
    }

    /** Who voted in each round, and never how. */
    private Map<UUID, List<String>> voters(List<UUID> ids) {
        List<Round> voted = rounds.all(ids);
        Map<UUID, PersonView> known =
                people.all(voted.stream().flatMap(WorkingPaper::voters).collect(Collectors.toSet()));
        Map<UUID, List<String>> names = new HashMap<>();
        voted.forEach(it -> names.put(it.id(), names(voters(it), known)));
        return names;
    }

    private static Stream<UUID> voters(Round round) {
        return round.roll().stream().filter(RollSeat::voted).flatMap(it -> Stream.ofNullable(it.voter()));
    }

    private static List<String> names(Stream<UUID> ids, Map<UUID, PersonView> known) {
        return ids.flatMap(it -> Stream.ofNullable(known.get(it)))
                .map(PersonView::displayName)
                .toList();
    }

    private URI link(String path) {
        return URI.create(publicUrl.forResponse(path));
    }
}
