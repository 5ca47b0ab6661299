package org.hito.finance.contribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.finance.contribution.PhaseContributions.SecuredResource;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.ParticipantCommitments;
import org.hito.platform.MovableClock;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.scheduling.JobItem;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import tools.jackson.databind.JsonNode;

/** Checks that a pledge of phase I counts exactly once, whatever phase III lists. */
@HitoTest
class PledgeReplacementsTest {

    private static final LocalDate DUE = LocalDate.of(2031, 1, 15);

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture fixture;

    @Autowired
    PhaseContributions phases;

    @Autowired
    Contributions contributions;

    @Autowired
    MovableClock clock;

    private MoneyFixture money;
    private UUID initiative;
    private String funder;

    @BeforeEach
    void register() {
        money = new MoneyFixture(context);
        initiative = money.stage.initiative();
        funder = "Gobernación " + UUID.randomUUID();
    }

    @AfterEach
    void theRecordsAgreeWithTheAuditLog() {
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aRowInKindOrInAnotherCurrencyReplacesNothing() {
        phaseOne(pledge(120, "Arranque"));

        phaseThree(office(18), row(5, "USD", null, ContributionStatus.SIGNED, "Misión"));

        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120", "Oficina 18", "Misión 5");
    }

    @Test
    void aRowThatIsRemovedOrChangedToKindRestoresThePledge() {
        phaseOne(pledge(120, "Arranque"));
        phaseThree(cash(150, "Sueldos"));
        assertThat(counted()).containsExactly("Sueldos 150");

        phaseThree(office(150));
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120", "Oficina 150");

        phaseThree(cash(150, "Sueldos"));
        assertThat(counted()).containsExactly("Sueldos 150");

        phaseThree();
        assertThat(counted()).containsExactly("Arranque 120");
        assertThat(stored("Arranque").due()).isEqualTo(DUE);
    }

    @Test
    void twoRowsReplaceOnePledgeUntilBothAreGone() {
        phaseOne(pledge(120, "Arranque"));

        assertThat(phaseThree(cash(100, "Sueldos"), cash(50, "Viajes"))).isEmpty();
        assertThat(counted()).containsExactlyInAnyOrder("Sueldos 100", "Viajes 50");

        phaseThree(cash(50, "Viajes"));
        assertThat(counted()).containsExactly("Viajes 50");

        phaseThree();
        assertThat(counted()).containsExactly("Arranque 120");
    }

    @Test
    void oneRowReplacesOneOfTwoPledgesAndItsPurposeChoosesWhich() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria del sector"));

        assertThat(phaseThree(cash(100, "Sueldos"))).containsExactly("SEVERAL_PLEDGES");
        assertThat(counted()).containsExactlyInAnyOrder("Sueldos 100", "Feria del sector 30");
        assertThat(phaseThree(cash(100, "Sueldos"))).as("nothing changes").isEmpty();

        assertThat(phaseThree(cash(100, "Feria"))).containsExactly("SEVERAL_PLEDGES");
        assertThat(counted()).containsExactlyInAnyOrder("Feria 100", "Arranque 120");
    }

    @Test
    void aPartlyPaidPledgeKeepsItsIdAndReceiptsThroughEveryChangeOfItsRow() {
        phaseOne(pledge(120, "Arranque"));
        String id = id("Arranque");
        money.receive(id, 40);
        money.spend(id, 10);

        assertThat(phaseThree(cash(150, "Sueldos"))).isEmpty();
        assertThat(counted()).containsExactly("Sueldos 150, received 40");
        assertThat(statement("")).isEqualTo("pledged 150, received 40, outstanding 110");

        phaseThree(cash(140, "Dirección"));
        assertThat(counted()).containsExactly("Dirección 140, received 40");

        phaseThree(office(18));
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120, received 40", "Oficina 18");
        assertThat(id("Arranque")).isEqualTo(id);
        assertThat(stored("Arranque").spent()).isEqualByComparingTo("10");
    }

    @Test
    void raisingAPartlyPaidPledgeLeavesEarlierPeriodsAsTheyWere() {
        phaseOne(pledge(120, "Arranque"));
        money.receive(id("Arranque"), 40);
        String past = "/api/actors/" + stored("Arranque").organisation() + "/statement?to=" + money.today;
        JsonNode before = money.get(past);
        clock.advance(Duration.ofDays(400));

        phaseThree(cash(150, "Sueldos"));
        phaseThree(cash(160, "Sueldos"));

        assertThat(money.get(past)).isEqualTo(before);
        assertThat(contributions.until(List.of(initiative), money.today))
                .extracting(it -> it.purpose() + " " + it.pledged() + " " + it.due())
                .containsExactly("Arranque 120 " + DUE);
        assertThat(statement("")).isEqualTo("pledged 160, received 40, outstanding 120");
        assertThat(money.page("/contributions/" + id("Sueldos")))
                .contains("Nuevas condiciones desde esta fecha", "Monto anterior: 120");
    }

    @Test
    void aRowThatIsValidFromAnEarlierDayDoesNotCountBesideItsPledgeThen() {
        phaseOne(pledge(120, "Arranque"));
        clock.advance(Duration.ofDays(9));
        String between = "?to=" + money.today.plusDays(5);

        phaseThree(since(money.today.plusDays(2), ContributionStatus.SIGNED));

        assertThat(statement(between)).startsWith("pledged 120,");
        assertThat(contributions.until(List.of(initiative), money.today.plusDays(5)))
                .hasSize(1);
        assertThat(statement("")).startsWith("pledged 150,");
    }

    @Test
    void aRowWhoseMoneyArrivedEarlierReplacesItsPledgeFromThatDay() {
        phaseOne(pledge(120, "Arranque"));
        clock.advance(Duration.ofDays(9));

        phaseThree(since(money.today.plusDays(2), ContributionStatus.RECEIVED));

        assertThat(statement("?to=" + money.today.plusDays(1))).startsWith("pledged 120,");
        assertThat(statement("?to=" + money.today.plusDays(2))).isEqualTo("pledged 150, received 150, outstanding 0");
    }

    @Test
    void correctingARowKeepsTheDayOfTheReceiptThatItDeclares() {
        phaseThree(received(100, "Sueldos"));
        clock.advance(Duration.ofDays(9));

        phaseThree(received(110, "Sueldos"));

        assertThat(statement("?to=" + money.today)).isEqualTo("pledged 110, received 110, outstanding 0");
    }

    @Test
    void removingARowThatDeclaredAReceiptLeavesNoDebtInEarlierPeriods() {
        phaseThree(received(100, "Sueldos"), cash(20, "Viajes"));
        clock.advance(Duration.ofDays(9));
        phaseThree(cash(20, "Viajes"));
        assertThat(statement("?to=" + money.today.plusDays(1))).isEqualTo("pledged 20, received 0, outstanding 20");
    }

    @Test
    void aRowBelowTheReceiptsOfItsPledgeIsAskedAbout() {
        phaseOne(pledge(120, "Arranque"));
        money.receive(id("Arranque"), 40);

        assertThat(phaseThree(cash(30, "Arranque"))).containsExactly("BELOW_RECEIPTS");
        assertThat(phaseThree(cash(30, "Arranque"))).isEmpty();
    }

    @Test
    void anApplicationReplacesOnlyThePledgeThatItRepeats() {
        phaseOne(pledge(120, "Arranque"));
        SecuredResource royalties = row(1200, "COP", null, ContributionStatus.APPLIED, "Regalías");

        phaseThree(royalties);
        assertThat(counted()).containsExactly("Arranque 120");

        money.award(200, contributions.applications(initiative).getFirst().id().toString(), money.today, 900);
        assertThat(phaseThree(royalties)).containsExactly("APPLICATION_AWARDED");
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120", "Regalías 900");

        clock.advance(Duration.ofDays(1));
        phaseThree(royalties, row(120, "COP", null, ContributionStatus.APPLIED, "Arranque"));
        assertThat(counted()).containsExactly("Regalías 900");
        assertThat(statement("?to=" + money.today)).startsWith("pledged 900,");
    }

    @Test
    void aRowThatSaysReceivedAddsNothingToTheReceiptsOfItsPledge() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria"));
        money.receive(id("Arranque"), 120);
        money.receive(id("Feria"), 10);

        List<String> warnings = phaseThree(received(120, "Sueldos"), received(30, "Viajes"));

        assertThat(counted()).containsExactlyInAnyOrder("Sueldos 120, received 120", "Viajes 30, received 10");
        assertThat(warnings).containsExactly("PLEDGE_PARTLY_RECEIVED");
    }

    @Test
    void receiptsOnARowGoToThePledgeThatItsRemovalRestores() {
        phaseOne(pledge(120, "Arranque"));
        phaseThree(cash(150, "Sueldos"));
        money.receive(id("Sueldos"), 40);

        phaseThree();
        phaseThree();

        assertThat(counted()).containsExactly("Arranque 120, received 40");
    }

    @Test
    void aRowWithReceiptsKeepsItsPledgeWhenItsAmountChanges() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria"));
        money.receive(id("Arranque"), 20);
        phaseThree(cash(120, "Sueldos"));

        phaseThree(cash(35, "Sueldos"));

        assertThat(counted()).containsExactlyInAnyOrder("Sueldos 35, received 20", "Feria 30");
    }

    @Test
    void aWriteOffIsNeitherLostNorDeductedTwice() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria"));
        money.receive(id("Arranque"), 40);
        money.writeOff(200, id("Arranque"), 80);
        money.writeOff(200, id("Feria"), 5);

        phaseThree(cash(40, "Arranque"), cash(60, "Feria"));
        assertThat(statement("")).isEqualTo("pledged 100, received 40, outstanding 60");

        phaseThree();
        phaseThree();
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 40, received 40", "Feria 25");
    }

    @Test
    void whatAUserWithdrewAnnulledOrCorrectedStaysSo() {
        phaseOne(pledge(10, "Retirado"), pledge(20, "Anulado"), pledge(1200, "Arranque"));
        money.post(200, "/api/contributions/" + id("Retirado") + "/withdraw", Map.of("grounds", "Ya no aporta"));
        money.annul(200, "contribution", id("Anulado"));
        money.correct(200, "contribution", id("Arranque"), "amount", 120, "purpose", "Inicio");

        for (int round = 0; round < 2; round++) {
            phaseThree(cash(150, "Sueldos"));
            assertThat(counted()).containsExactly("Sueldos 150");
            phaseThree();
            phaseThree();
            assertThat(counted()).containsExactly("Inicio 120");
        }
    }

    @Test
    void aMergedOrganisationIsOneFunder() {
        phaseOne(pledge(1200, "Arranque"));
        money.correct(200, "contribution", id("Arranque"), "amount", 120);
        UUID duplicate = stored("Arranque").organisation();
        funder = "Departamento " + UUID.randomUUID();
        phaseThree(cash(150, "Sueldos"));
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120", "Sueldos 150");
        money.post(
                200,
                "/api/actors/" + stored("Sueldos").organisation() + "/merge",
                Map.of("other", duplicate, "grounds", "Repetida"));

        phaseThree(cash(150, "Sueldos"));
        assertThat(counted()).containsExactly("Sueldos 150");

        phaseThree();
        phaseThree();
        assertThat(counted()).containsExactly("Arranque 120");
    }

    @Test
    void phaseOneFollowsTheSameRuleWhenItIsSubmittedLater() {
        phaseThree(office(18));
        phaseOne(pledge(120, "Arranque"));
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120", "Oficina 18");

        phaseThree(cash(100, "Sueldos"));
        phaseOne(pledge(110, "Arranque"), pledge(30, "Feria"));
        assertThat(counted()).containsExactlyInAnyOrder("Sueldos 100", "Feria 30");

        phaseThree();
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 110", "Feria 30");

        phaseThree(cash(100, "Sueldos"));
        phaseOne(pledge(30, "Feria"));
        phaseThree();
        assertThat(counted()).containsExactly("Feria 30");
    }

    @Test
    void submittingBothFormsAgainChangesNothing() {
        Commitment[] pledges = {pledge(120, "Arranque"), pledge(30, "Feria"), pledge(7, "Viaje")};
        SecuredResource[] rows = {cash(150, "Sueldos"), cash(30, "Ferias"), office(18)};
        phaseOne(pledges);
        money.receive(id("Arranque"), 40);
        phaseThree(rows);
        List<String> events = fixture.auditEvents(money.stage);

        phaseOne(pledges);
        phaseThree(rows);

        assertThat(fixture.auditEvents(money.stage)).isEqualTo(events);
        assertThat(counted())
                .containsExactlyInAnyOrder("Sueldos 150, received 40", "Ferias 30", "Viaje 7", "Oficina 18");
    }

    @Test
    void earlierDaysShowWhatCountedThen() {
        phaseOne(pledge(120, "Arranque"));
        clock.advance(Duration.ofDays(1));
        phaseThree(cash(150, "Sueldos"));
        clock.advance(Duration.ofDays(1));
        phaseThree();
        clock.advance(Duration.ofDays(1));

        List<Integer> pledgedByDay = List.of(120, 150, 120);
        for (int i = 0; i < pledgedByDay.size(); i++) {
            LocalDate day = money.today.plusDays(i);
            int pledged = pledgedByDay.get(i);
            assertThat(statement("?to=" + day)).startsWith("pledged " + pledged + ",");
            assertThat(money.get(money.path() + "/funding?at=" + day).path("contributions"))
                    .extracting(it -> it.path("amount").asInt())
                    .containsExactly(pledged);
        }
    }

    @Test
    void aPledgeThatAnEarlierReleaseDroppedReturnsUnlessItWasRecordedAgain() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria"));
        phaseThree(office(18));
        money.asDirector(() -> List.of(stored("Arranque"), stored("Feria"))
                .forEach(it -> context.getBean(FormContributions.class).drop(it, null)));
        money.pledge(30, "contributor", funder, "purpose", "A mano");

        phaseThree(office(18));
        phaseThree(office(18));

        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120", "A mano 30", "Oficina 18");
    }

    @Test
    void aPaidPledgeThatAnEarlierReleaseCountedTwiceJoinsItsRowOnceThatHasNoReceipts() {
        phaseOne(pledge(120, "Arranque"));
        money.receive(id("Arranque"), 40);
        PledgeTerms row = received(120, "Sueldos").by(stored("Arranque").organisation(), money.today);
        money.asDirector(() -> context.getBean(FormContributions.class)
                .sync(initiative, null, "secure-resources", List.of(row), FormContributions.Effect.CORRECTION));

        phaseThree(received(120, "Sueldos"));
        assertThat(counted()).containsExactlyInAnyOrder("Arranque 120, received 40", "Sueldos 120, received 120");

        phaseThree(cash(120, "Sueldos"));
        assertThat(counted()).containsExactly("Sueldos 120, received 40");
    }

    @Test
    void theUpgradeNamesEveryDroppedPledgeThatWasNotRecordedAgain() {
        List<String> lost = List.of("Arranque", "Web", "Viajes", "Estudio", "Foro", "Ensayos");
        phaseOne(Stream.concat(lost.stream().map(it -> pledge(120, it)), Stream.of(pledge(30, "Feria")))
                .toArray(Commitment[]::new));
        money.asDirector(() -> contributions
                .of(initiative)
                .forEach(it -> context.getBean(FormContributions.class).drop(it, null)));
        storeRowAsAnEarlierRelease(office(18));
        money.pledge(30, "contributor", funder, "purpose", "A mano");

        List<String> todos = todosAfterUpgrade();

        assertThat(todos).hasSize(2).isEqualTo(todosAfterUpgrade());
        assertThat(String.join("\n", todos))
                .contains(lost.stream()
                        .map(it -> funder + ", 120 COP (" + it + ")")
                        .toList())
                .doesNotContain("Feria", "tienen ingresos");
        assertThat(counted()).containsExactlyInAnyOrder("A mano 30", "Oficina 18");
    }

    @Test
    void theUpgradeNamesADoubledPledgeBesideADroppedOneOfTheSameFunder() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria"));
        money.receive(id("Arranque"), 40);
        money.asDirector(() -> context.getBean(FormContributions.class).drop(stored("Feria"), null));
        storeRowAsAnEarlierRelease(received(120, "Sueldos"));

        assertThat(todosAfterUpgrade())
                .satisfiesExactlyInAnyOrder(
                        it -> assertThat(it).contains("los reemplaza: " + funder + ", 30 COP (Feria)."),
                        it -> assertThat(it).contains("organización: " + funder + ", 120 COP (Arranque)."));
    }

    @Test
    void theUpgradeNamesNoPledgeThatCountsOnce() {
        phaseOne(pledge(120, "Arranque"), pledge(30, "Feria"), pledge(10, "Web"));
        money.receive(id("Arranque"), 40);
        phaseThree(cash(150, "Arranque"), cash(30, "Feria"), office(18));
        money.receive(id("Web"), 5);

        assertThat(todosAfterUpgrade()).isEmpty();
    }

    private void storeRowAsAnEarlierRelease(SecuredResource row) {
        UUID organisation = context.getBean(ParticipantCommitments.class)
                .of(initiative)
                .getFirst()
                .organisation();
        money.asDirector(() -> context.getBean(FormContributions.class)
                .sync(
                        initiative,
                        null,
                        "secure-resources",
                        List.of(row.by(organisation, money.today)),
                        FormContributions.Effect.CORRECTION));
    }

    /** Runs the step for this initiative only, because other tests share the database. */
    private List<String> todosAfterUpgrade() {
        context.getBean(MiscountedPledges.class).find().stream()
                .filter(it -> it.item().equals(JobItem.ofInitiative(initiative)))
                .forEach(it -> money.asDirector(() -> {
                    context.getBean(InitiativeLocks.class).lock(initiative);
                    it.change().run();
                }));
        return money.get("/api/initiatives/" + initiative + "/todos")
                .path("items")
                .findValuesAsString("details");
    }

    private List<String> counted() {
        return contributions.of(initiative).stream()
                .map(it -> it.purpose() + " " + it.pledged().intValue()
                        + (it.received().signum() == 0
                                ? ""
                                : ", received " + it.received().intValue()))
                .toList();
    }

    private String statement(String query) {
        UUID organisation = contributions.of(initiative).get(0).organisation();
        JsonNode total =
                money.get("/api/actors/" + organisation + "/statement" + query).at("/totals/0");
        return "pledged %s, received %s, outstanding %s"
                .formatted(total.path("pledged"), total.path("received"), total.path("outstanding"));
    }

    private Contribution stored(String purpose) {
        return contributions.of(initiative).stream()
                .filter(it -> it.purpose().equals(purpose))
                .findFirst()
                .orElseThrow();
    }

    private String id(String purpose) {
        return stored(purpose).id().toString();
    }

    private void phaseOne(Commitment... commitments) {
        money.asDirector(() ->
                phases.recordCommitments(initiative, List.of(commitments), null, FormContributions.Effect.CORRECTION));
    }

    /** Returns the codes of the warnings. */
    private List<String> phaseThree(SecuredResource... rows) {
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
        try {
            money.asDirector(
                    () -> phases.recordResources(initiative, List.of(rows), FormContributions.Effect.CORRECTION));
            return PlausibilityWarnings.raised().stream().map(ApiWarning::code).toList();
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
    }

    private Commitment pledge(int amount, String purpose) {
        return new Commitment(funder, CommitmentKind.MONEY, purpose, null, new BigDecimal(amount), "COP", "Luz", DUE);
    }

    private SecuredResource cash(int amount, String purpose) {
        return row(amount, "COP", null, ContributionStatus.SIGNED, purpose);
    }

    private SecuredResource received(int amount, String purpose) {
        return row(amount, "COP", null, ContributionStatus.RECEIVED, purpose);
    }

    private SecuredResource since(LocalDate from, ContributionStatus status) {
        return new SecuredResource(
                funder,
                ContributionSource.REGIONAL,
                null,
                new BigDecimal(150),
                "COP",
                status,
                from,
                from.plusYears(1),
                "Sueldos");
    }

    private SecuredResource office(int value) {
        return row(value, "COP", InKind.SPACE, ContributionStatus.SIGNED, "Oficina");
    }

    private SecuredResource row(
            int amount, String currency, @Nullable InKind inKind, ContributionStatus status, String purpose) {
        return new SecuredResource(
                funder,
                ContributionSource.REGIONAL,
                inKind,
                new BigDecimal(amount),
                currency,
                status,
                null,
                DUE.plusYears(1),
                purpose);
    }
}
