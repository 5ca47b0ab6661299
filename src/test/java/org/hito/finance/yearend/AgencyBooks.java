package org.hito.finance.yearend;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.hito.finance.MoneyFixture;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FormContributions;
import org.hito.finance.contribution.PhaseContributions;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import tools.jackson.databind.JsonNode;

/**
 * The true account of a further funder, an agency, kept by plain addition beside the steps that enter it. The agency pays in
 * dollars, decides on three applications, changes a pledge, appears in a trial and gets its cash back at the closure.
 */
final class AgencyBooks {

    /** @param kind {@code pledged}, {@code received}, {@code spent} or {@code settledAtClosure} */
    private record Posting(LocalDate day, String currency, String kind, long amount) {}

    private static final List<String> KINDS = List.of("pledged", "received", "spent", "settledAtClosure");

    private final MoneyFixture money;
    private final MoneyFixture trial;
    private final Random random;
    private final LocalDate october;
    private final JsonNode agency;
    private final List<Posting> postings = new ArrayList<>();
    private long inTrial;
    private long pesoValues;

    AgencyBooks(MoneyFixture money, MoneyFixture trial, LocalDate october, Random random) {
        this.money = money;
        this.trial = trial;
        this.random = random;
        this.october = october;
        this.agency = money.organisation("PUBLIC_NATIONAL");
    }

    /** Enters everything but the closure, in a random order. */
    void enter(String project) {
        List<Runnable> work =
                new ArrayList<>(List.of(() -> payInDollars(project), this::apply, this::changePledge, this::tryOut));
        Collections.shuffle(work, random);
        work.forEach(Runnable::run);
    }

    private void payInDollars(String project) {
        long pledged = 1000L * (4 + random.nextInt(4));
        String id =
                money.pledge(pledged, "contributor", id(), "project", project, "currency", "USD", "pledgedOn", october);
        post(october, "USD", "pledged", pledged);
        receive(id, "USD", day(0, 20), 3000);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            LocalDate day = day(21, 120);
            long dollars = 100L * (1 + random.nextInt(9));
            long pesos = dollars * (3900 + random.nextInt(400));
            money.spend(id, dollars, "day", day, "pesoValue", pesos);
            post(day, "USD", "spent", dollars);
            pesoValues += pesos;
        }
    }

    private void apply() {
        money.application(millions(100, 900), "contributor", id());
        money.refuse(200, money.application(millions(100, 900), "contributor", id()), day(0, 180));
        LocalDate day = day(60, 120);
        long awarded = millions(10, 90);
        String application = money.application(millions(100, 900), "contributor", id());
        money.award(200, application, day, awarded);
        post(day, "COP", "pledged", awarded);
        receive(application, "COP", day.plusDays(random.nextInt(40)), awarded / 2);
    }

    /** Phase III raises or lowers a pledge of phase I, which may be partly paid. */
    private void changePledge() {
        PhaseContributions phases = money.bean(PhaseContributions.class);
        UUID initiative = money.stage.initiative();
        String name = agency.path("name").asString();
        long first = millions(60, 120);
        long second = millions(50, 150);
        var commitment = new Commitment(
                name,
                CommitmentKind.MONEY,
                "Arranque",
                null,
                BigDecimal.valueOf(first),
                "COP",
                "Luz",
                october.plusYears(1));
        money.asDirector(() -> phases.recordCommitments(
                initiative, List.of(commitment), october, FormContributions.Effect.CORRECTION));
        post(october, "COP", "pledged", first);
        if (random.nextBoolean()) {
            money.bean(Contributions.class).of(initiative).stream()
                    .filter(it -> it.purpose().equals("Arranque"))
                    .forEach(it -> receive(it.id().toString(), "COP", day(0, 150), millions(1, 40)));
        }
        var row = new PhaseContributions.SecuredResource(
                name,
                ContributionSource.NATIONAL,
                null,
                BigDecimal.valueOf(second),
                "COP",
                ContributionStatus.SIGNED,
                null,
                money.today.plusYears(1),
                "Sueldos");
        money.asDirector(() -> phases.recordResources(initiative, List.of(row), FormContributions.Effect.CORRECTION));
        post(money.today, "COP", "pledged", second - first);
    }

    private void tryOut() {
        inTrial = millions(500, 999);
        trial.receive(trial.pledge(inTrial, "contributor", id(), "pledgedOn", october), inTrial, "day", day(0, 180));
        trial.markAsTrial();
    }

    void close() {
        money.windUp(random.nextBoolean() ? ClosureOutcome.Fate.RETURNED_TO_GIVER : ClosureOutcome.Fate.HANDED_OVER);
        for (String currency : List.of("COP", "USD")) {
            post(
                    money.today,
                    currency,
                    "settledAtClosure",
                    figures(currency, money.today).get("balance"));
        }
    }

    /** What its expenses in dollars count against the project's release. */
    long pesoValues() {
        return pesoValues;
    }

    /** Compares the statements up to New Year's Eve, a random day and today. */
    void assertStatements(UUID auditor) {
        for (LocalDate end : List.of(october.plusMonths(3).minusDays(1), day(0, 180), money.today)) {
            JsonNode statement = money.api.get(auditor, "/api/actors/" + id() + "/statement?to=" + end);
            assertThat(statement.path("totals").findValuesAsString("currency")).containsExactly("COP", "USD");
            for (JsonNode total : statement.path("totals")) {
                figures(total.path("currency").asString(), end)
                        .forEach((kind, amount) -> assertThat(total.path(kind).asLong())
                                .as("%s up to %s in %s", kind, end, total)
                                .isEqualTo(amount));
            }
            assertThat(statement.at("/trials/0/totals/0/pledged").asLong()).isEqualTo(inTrial);
        }
    }

    private Map<String, Long> figures(String currency, LocalDate end) {
        Map<String, Long> sums = new HashMap<>();
        KINDS.forEach(it -> sums.put(it, 0L));
        postings.stream()
                .filter(it -> it.currency().equals(currency) && !it.day().isAfter(end))
                .forEach(it -> sums.merge(it.kind(), it.amount(), Long::sum));
        sums.put("balance", sums.get("received") - sums.get("spent") - sums.get("settledAtClosure"));
        return sums;
    }

    private void receive(String pledge, String currency, LocalDate day, long amount) {
        money.receive(pledge, amount, "day", day);
        post(day, currency, "received", amount);
    }

    private void post(LocalDate day, String currency, String kind, long amount) {
        postings.add(new Posting(day, currency, kind, amount));
    }

    private String id() {
        return agency.path("id").asString();
    }

    private long millions(int least, int most) {
        return TrueBooks.MILLION * random.nextInt(least, most + 1);
    }

    private LocalDate day(int first, int last) {
        return october.plusDays(random.nextInt(first, last + 1));
    }
}
