package org.hito.workflow.task.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.form.ListIds;
import org.hito.workflow.validation.FormRole;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests what outdates a review, and who counts as a writer of a request. */
class AnswerHistoryTest {

    private static final UUID ANA = UUID.randomUUID();
    private static final UUID BETO = UUID.randomUUID();
    private static final Map<String, String> REPEATS_AMOUNT = Map.of("amount", "start");
    private static final Map<String, FormRole> ROLES = Map.of(
            "start",
            new FormRole(false, true, Map.of(), Set.of(), Set.of()),
            "legal",
            new FormRole(true, false, Map.of(), Set.of(), Set.of()),
            "boss",
            new FormRole(true, false, REPEATS_AMOUNT, Set.of(), Set.of()),
            "quote",
            new FormRole(true, false, Map.of(), Set.of("price"), Set.of()),
            "offer",
            new FormRole(false, false, Map.of(), Set.of("price"), Set.of()),
            "adjust",
            new FormRole(false, false, Map.of("price", "quote"), Set.of(), Set.of()),
            "order",
            new FormRole(false, false, Map.of("price", "quote"), Set.of(), Set.of()),
            "pay",
            new FormRole(false, false, REPEATS_AMOUNT, Set.of(), Set.of()));

    private final List<FormEntry> entries = new ArrayList<>();
    private final List<Instant> approvals = new ArrayList<>();

    @Test
    void aReplacedAnswerOutdatesAReviewUntilItGetsItsValueBack() {
        submit(ANA, "start", "{'amount':1,'purpose':'Feria'}");
        Instant review = submit(BETO, "legal", "{'decision':'YES'}");

        submit(ANA, "start", "{'amount':90,'note':'Urge'}");
        assertThat(changedSince(review))
                .containsExactly("amount: 1 → 90", "note: null → \"Urge\"", "purpose: \"Feria\" → null");

        submit(ANA, "start", "{'amount':1.0,'purpose':'Feria','note':'','urgent':false}");
        assertThat(changedSince(review)).isEmpty();
    }

    @Test
    void laterStepsOtherReviewsAndAnEmptyRepeatedFieldOutdateNothing() {
        submit(ANA, "start", "{'amount':1}");
        submit(BETO, "boss", "{'decision':'BACK'}");
        submit(ANA, "submit-milestone", "{'summary':'Uno'}");
        Instant review = submit(BETO, "legal", "{'decision':'YES'}");

        submit(BETO, "boss", "{'decision':'YES'}");
        submit(ANA, "submit-milestone", "{'summary':'Dos'}");
        submit(ANA, "pay", "{'bank':'A'}");
        submit(ANA, "pay", "{'bank':'B'}");

        assertThat(changedSince(review)).isEmpty();
        assertThat(history().current("start").orElseThrow().toString()).isEqualTo("{\"amount\":1}");
    }

    @Test
    void aReviewersChangeOutdatesEarlierReviewsButNotHerOwn() {
        submit(ANA, "start", "{'amount':1}");
        Instant earlier = submit(BETO, "legal", "{}");
        Instant own = submit(BETO, "boss", "{'amount':90}");

        assertThat(changedSince(earlier)).containsExactly("amount: 1 → 90");
        assertThat(changedSince(own)).isEmpty();
        assertThat(history().writers()).containsExactly(ANA);
    }

    @Test
    void whoeverChangesAnAnswerOutsideAReviewHasWrittenTheRequest() {
        submit(ANA, "start", "{'amount':1}");
        submit(BETO, "pay", "{'amount':1}");
        assertThat(history().writers()).containsExactly(ANA);

        submit(BETO, "pay", "{'amount':2}");
        assertThat(history().writers()).containsExactlyInAnyOrder(ANA, BETO);
    }

    @Test
    void aFigureThatAReviewFirstAskedForIsCoveredByItAndByLaterReviews() {
        Instant own = submit(ANA, "quote", "{'price':1,'decision':'YES'}");
        Instant later = submit(BETO, "legal", "{}");
        submit(ANA, "quote", "{'price':2,'decision':'NO'}");
        assertThat(changedSince(later)).containsExactly("price: 1 → 2");

        submit(ANA, "order", "{'price':90}");

        assertThat(changedSince(own)).containsExactly("price: 1 → 90");
        assertThat(changedSince(later)).containsExactly("price: 1 → 90");
    }

    @Test
    void anAnswerIsTrackedAlsoIfTheStepThatFirstAsksForItWasSkipped() {
        submit(ANA, "adjust", "{'price':1}");
        Instant review = submit(BETO, "legal", "{}");

        submit(ANA, "order", "{'price':90}");

        assertThat(changedSince(review)).containsExactly("price: 1 → 90");
        assertThat(history().current("quote", "price"))
                .hasValueSatisfying(it -> assertThat(it.asInt()).isEqualTo(90));
    }

    @Test
    void aReviewersChangeKeepsHerFromEveryApprovalButHerOwn() {
        submit(ANA, "start", "{'amount':1}");
        submit(BETO, "boss", "{'amount':90}");

        assertThat(history().excludedFromApproving("boss")).containsExactly(ANA);
        assertThat(history().excludedFromApproving("legal")).containsExactlyInAnyOrder(ANA, BETO);
        assertThat(history().excludedFromApproving(null)).containsExactlyInAnyOrder(ANA, BETO);
    }

    @Test
    void whoeverEntersAFigureOutsideAReviewDoesNotApprove() {
        submit(BETO, "offer", "{'note':'A'}");
        submit(BETO, "offer", "{'note':'B'}");
        assertThat(history().excludedFromApproving("legal")).isEmpty();

        submit(ANA, "offer", "{'price':90,'note':'B'}");

        assertThat(history().excludedFromApproving("legal")).containsExactly(ANA);
        assertThat(history().writers()).isEmpty();
    }

    @Test
    void aReviewStaysAsItWasWhenItsStageWasApproved() {
        submit(ANA, "note", "{'risk':'A','owner':'Ana'}");
        Instant review = submit(BETO, "legal", "{}");
        submit(ANA, "note", "{'risk':'B','owner':'Ana'}");
        approvals.add(submit(BETO, "decide-gate", "{}"));

        Instant ofNextStage = submit(BETO, "legal", "{}");
        submit(ANA, "note", "{'risk':'C','owner':'Beto'}");

        assertThat(changedSince(review)).containsExactly("risk: \"A\" → \"B\"");
        assertThat(changedSince(ofNextStage)).isEmpty();
    }

    @Test
    void anotherPeriodsReportOutdatesNothing() {
        submit(ANA, "report-quarter", "{'summary':'Uno'}");
        submit(ANA, "note", "{'risk':'A'}");
        Instant review = submit(BETO, "legal", "{}");

        submit(ANA, "report-quarter", "{'summary':'Dos'}");
        submit(ANA, "note", "{'risk':'B'}");

        assertThat(changedSince(review)).isEmpty();
    }

    private Instant submit(UUID author, String form, String json) {
        Instant at = Instant.EPOCH.plusSeconds(entries.size());
        ObjectNode data = (ObjectNode) JsonMapper.shared().readTree(json.replace('\'', '"'));
        entries.add(new FormEntry(
                UUID.randomUUID(), "", "", "", "", form, "", 1, "", null, data, author, at, false, ListIds.NONE));
        return at;
    }

    private AnswerHistory history() {
        return new AnswerHistory(entries, it -> ROLES.getOrDefault(it.form(), FormRole.NONE));
    }

    private List<String> changedSince(Instant review) {
        return history().changedSince(review, form -> true, approvals).stream()
                .map(it -> it.key() + ": " + it.before() + " → " + it.after())
                .toList();
    }
}
