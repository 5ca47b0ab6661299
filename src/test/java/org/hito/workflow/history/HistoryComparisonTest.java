package org.hito.workflow.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.hito.audit.AuditLog.EngineRow;
import org.hito.audit.History.EntryRef;
import org.hito.workflow.history.LoggedHistory.Logged;
import org.junit.jupiter.api.Test;

class HistoryComparisonTest {

    private static final String MONDAY = "2027-03-01T10:00:00Z";
    private static final String FRIDAY = "2027-03-05T10:00:00Z";
    private static final Logged START = new Logged(step(Map.of("started", MONDAY, "type", "a")), "system", 9);
    private static final Logged END = new Logged(step(Map.of("ended", FRIDAY, "type", "b")), "body:1", 4);
    private static final EngineRow STORED = step(Map.of("started", MONDAY, "ended", FRIDAY, "type", "b"));

    @Test
    void theEndOfAStepOverridesItsStartInWhateverOrderTheyAreRead() {
        assertThat(compare(List.of(END, START), STORED)).isEmpty();
        assertThat(compare(List.of(START, END), STORED)).isEmpty();
    }

    @Test
    void mismatchNamesTheAuditEntryWithTheLoggedValue() {
        assertThat(compare(List.of(START, END), step(Map.of("started", MONDAY, "ended", MONDAY, "type", "b"))))
                .extracting(
                        HistoryMismatch::field,
                        HistoryMismatch::logged,
                        HistoryMismatch::stored,
                        HistoryMismatch::entry)
                .containsExactly(tuple("ended", FRIDAY, MONDAY, new EntryRef("body:1", 4)));
    }

    @Test
    void anOpenStepThatWasGivenAnEndDiffers() {
        assertThat(compare(List.of(START), step(Map.of("started", MONDAY, "ended", FRIDAY, "type", "a"))))
                .extracting(HistoryMismatch::field, HistoryMismatch::logged)
                .containsExactly(tuple("ended", null));
    }

    @Test
    void aSecondRowWithTheSameIdIsAnInsertion() {
        assertThat(compare(List.of(START, END), STORED, STORED))
                .extracting(HistoryMismatch::field)
                .containsExactly(HistoryMismatch.INSERTED);
    }

    @Test
    void onlyARowThatWasStartedCanBeMissing() {
        assertThat(compare(List.of(END))).isEmpty();
        assertThat(compare(List.of(START))).extracting(HistoryMismatch::field).containsExactly(HistoryMismatch.DELETED);
    }

    private static List<HistoryMismatch> compare(List<Logged> logged, EngineRow... stored) {
        return new HistoryComparison(logged, List.of(stored)).mismatches();
    }

    private static EngineRow step(Map<String, String> values) {
        return new EngineRow("root", "process", "step", values);
    }
}
