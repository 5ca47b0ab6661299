package org.hito.finance.contribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.ledger.Movement;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that resubmitting a phase's forms neither duplicates contributions nor loses those recorded by hand. */
@HitoTest
class PhaseContributionsTest {

    private static final LocalDate DAY = LocalDate.of(2031, 1, 15);

    @Autowired
    CreationFixture fixture;

    @Autowired
    PhaseContributions phaseContributions;

    @Autowired
    Contributions contributions;

    @Autowired
    FormContributions listed;

    @Autowired
    ContributionTable table;

    @Autowired
    ResourcePlans plans;

    @Autowired
    ParticipantRegister register;

    @Autowired
    MovementRecorder movements;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CommunityCalendar calendar;

    private Stage stage;

    @BeforeEach
    void register() {
        stage = fixture.registered();
    }

    @Test
    void resubmittingTheSameDataChangesNothing() {
        secured(told("Alcaldía", 100, ContributionStatus.PROMISED), told("Cámara", 50, ContributionStatus.RECEIVED));
        List<Contribution> first = contributions.of(stage.initiative());
        List<String> trail = fixture.auditEvents(stage);

        secured(told("Alcaldía", 100, ContributionStatus.PROMISED), told("CÁMARA", 50, ContributionStatus.RECEIVED));

        assertThat(contributions.of(stage.initiative())).isEqualTo(first).hasSize(2);
        assertThat(fixture.auditEvents(stage)).isEqualTo(trail);
        assertThat(first)
                .extracting(Contribution::status)
                .containsExactly(ContributionStatus.PROMISED, ContributionStatus.RECEIVED);
        assertThat(plans.of(stage.initiative()).orElseThrow().needed()).isEqualByComparingTo("400");
    }

    @Test
    void reworkUpdatesAmountsAndReceiptsAndDropsRemovedContributions() {
        secured(told("Alcaldía", 100, ContributionStatus.RECEIVED), told("Cámara", 50, ContributionStatus.PROMISED));
        UUID alcaldia = contributions.of(stage.initiative()).get(0).id();

        secured(told("Alcaldía", 120, ContributionStatus.RECEIVED));

        assertThat(contributions.of(stage.initiative())).singleElement().satisfies(it -> {
            assertThat(it.id()).isEqualTo(alcaldia);
            assertThat(it.amount()).isEqualByComparingTo("120");
            assertThat(it.received()).isEqualByComparingTo("120");
        });
        assertThat(fixture.auditEvents(stage)).contains("actor.contribution-changed", "actor.contribution-dropped");

        secured(told("Alcaldía", 120, ContributionStatus.PROMISED));
        assertThat(contributions.get(alcaldia).received()).isEqualByComparingTo("0");
        assertThat(contributions.get(alcaldia).status()).isEqualTo(ContributionStatus.PROMISED);
    }

    @Test
    void aPastContributionKeepsItsDate() {
        LocalDate from = LocalDate.of(2021, 3, 1);
        secured(new PhaseContributions.SecuredResource(
                "Alcaldía",
                ContributionSource.LOCAL,
                null,
                BigDecimal.TEN,
                "COP",
                ContributionStatus.RECEIVED,
                from,
                from.plusYears(1),
                "Convenio"));

        Contribution pledge = contributions.of(stage.initiative()).get(0);

        assertThat(pledge.day()).isEqualTo(from);
        assertThat(contributions.movements(pledge.id()))
                .extracting(Movement::day)
                .containsExactly(from);
    }

    @Test
    void submittingTheFormAgainKeepsCorrectionsAndAnnulments() {
        PhaseContributions.SecuredResource[] rows = {
            told("Alcaldía", 100, ContributionStatus.RECEIVED),
            told("Cámara", 50, ContributionStatus.PROMISED),
            told("Sena", 70, ContributionStatus.PROMISED)
        };
        secured(rows);
        List<Contribution> before = contributions.of(stage.initiative());
        Map<String, Object> grounds = Map.of("grounds", "Error de digitación");
        Api api = new Api(mvc, as);
        UUID receipt = contributions.movements(before.get(0).id()).get(0).id();
        api.call(200, stage.director(), "POST /api/records/movement/" + receipt + "/annul", grounds);
        api.call(
                200,
                stage.director(),
                "POST /api/records/contribution/" + before.get(1).id() + "/correct",
                Map.of("data", Map.of("amount", 5), "grounds", "Sobra un cero"));
        api.call(
                200,
                stage.director(),
                "POST /api/records/contribution/" + before.get(2).id() + "/annul",
                grounds);
        List<Contribution> corrected = contributions.of(stage.initiative());

        secured(rows);

        assertThat(contributions.of(stage.initiative())).hasSize(2).isEqualTo(corrected);
    }

    @Test
    void aContributionWithAManualReceiptSurvivesRework() {
        secured(told("Alcaldía", 100, ContributionStatus.PROMISED));
        Contribution promised = contributions.of(stage.initiative()).get(0);
        in(() -> {
            movements.add(
                    promised,
                    new Movement(
                            UUID.randomUUID(),
                            promised.id(),
                            Movement.Kind.RECEIVED,
                            LocalDate.of(2024, 1, 1),
                            new BigDecimal(30),
                            "Anticipo",
                            null,
                            null,
                            null,
                            null,
                            null,
                            List.of(),
                            "record-receipt",
                            stage.director(),
                            promised.promisedAt()),
                    null,
                    Map.of());
            return promised;
        });

        secured();

        assertThat(contributions.of(stage.initiative()))
                .singleElement()
                .satisfies(it -> assertThat(it.received()).isEqualByComparingTo("30"));
    }

    @Test
    void aPhaseOnePledgeIsReplacedByThePhaseThreeAmount() {
        fixture.inTransaction(() -> {
            register.register(stage.initiative(), List.of(OrganisationFacts.named("Alcaldía", ActorKind.PUBLIC_LOCAL)));
            return true;
        });
        committed(
                money("Alcaldía", "80"),
                money("Empresa", "20"),
                new Commitment("Empresa", CommitmentKind.TIME, "Horas", BigDecimal.TEN, null, null, "Gerente", DAY));
        assertThat(contributions.of(stage.initiative()))
                .extracting(Contribution::source)
                .containsExactly(ContributionSource.LOCAL, ContributionSource.PRIVATE);

        secured(told("Alcaldía", 100, ContributionStatus.SIGNED));
        assertThat(contributions.of(stage.initiative()))
                .extracting(it -> it.amount().intValue())
                .containsExactly(100, 20);

        committed(money("Alcaldía", "80"), money("Empresa", "20"));
        assertThat(contributions.of(stage.initiative()))
                .extracting(it -> it.amount().intValue())
                .containsExactly(100, 20);
    }

    @Test
    void aProjectKnowsWhetherAFirmContributes() {
        UUID project = UUID.randomUUID();
        fixture.inTransaction(() -> {
            register.register(
                    stage.initiative(),
                    List.of(
                            OrganisationFacts.named("Empresa", ActorKind.FIRM),
                            OrganisationFacts.named("Universidad", ActorKind.ACADEMIA)));
            return true;
        });
        stand(project, "Universidad");
        assertThat(contributions.hasOneOfAFirm(project)).isFalse();

        stand(project, "Empresa");

        assertThat(contributions.hasOneOfAFirm(project)).isTrue();
        assertThat(contributions.ofProject(project)).hasSize(1);
    }

    @Test
    void aFormThatChangesAClosedYearAsksToReopenIt() {
        LocalDate lastYear = calendar.today().minusYears(1);
        in(() -> {
            phaseContributions.recordCommitments(
                    stage.initiative(),
                    List.of(money("Alcaldía", "30")),
                    lastYear,
                    FormContributions.Effect.CORRECTION);
            return true;
        });
        Answer.of(
                mvc,
                302,
                post("/initiatives/" + stage.initiative() + "/closed-years")
                        .param("year", String.valueOf(lastYear.getYear()))
                        .with(as.visitor(stage.director())));

        assertThatExceptionOfType(StateConflict.class)
                .isThrownBy(() -> secured(told("Alcaldía", 100, ContributionStatus.PROMISED)))
                .extracting(StateConflict::messageKey)
                .isEqualTo("problem.year-closed-reopen");
    }

    private void stand(UUID project, String organisation) {
        in(() -> {
            UUID giver = register.parts(stage.initiative(), List.of(organisation))
                    .get(organisation)
                    .organisation();
            listed.sync(
                    stage.initiative(),
                    project,
                    "formulate-project",
                    List.of(PledgeTerms.inKind(
                            giver,
                            ContributionSource.PRIVATE,
                            InKind.STAFF,
                            new InKindMeasure(BigDecimal.TEN, "horas", Valuation.COST),
                            BigDecimal.ONE,
                            "COP",
                            DAY,
                            "Ingenieros")),
                    FormContributions.Effect.CORRECTION);
            return giver;
        });
    }

    private void committed(Commitment... commitments) {
        in(() -> {
            phaseContributions.recordCommitments(
                    stage.initiative(), List.of(commitments), null, FormContributions.Effect.CORRECTION);
            return true;
        });
    }

    private void secured(PhaseContributions.SecuredResource... told) {
        in(() -> {
            phaseContributions.recordResources(
                    stage.initiative(),
                    new BigDecimal(200),
                    new BigDecimal(2),
                    List.of(told),
                    FormContributions.Effect.CORRECTION);
            return true;
        });
    }

    private void in(java.util.function.Supplier<?> work) {
        fixture.as(stage.director(), () -> fixture.inTransaction(work));
    }

    private static Commitment money(String actor, String amount) {
        return new Commitment(
                actor, CommitmentKind.MONEY, "Aporte", null, new BigDecimal(amount), "COP", "Gerente", DAY);
    }

    private static PhaseContributions.SecuredResource told(String contributor, int amount, ContributionStatus status) {
        return new PhaseContributions.SecuredResource(
                contributor,
                ContributionSource.LOCAL,
                null,
                new BigDecimal(amount),
                "COP",
                status,
                DAY,
                DAY.plusYears(1),
                "Salarios");
    }
}
