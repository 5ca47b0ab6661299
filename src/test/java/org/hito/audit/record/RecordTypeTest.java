package org.hito.audit.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.platform.ActingUser;
import org.junit.jupiter.api.Test;

/** Tests the audit entries that a {@code RecordType} builds, and the rejection of invalid declarations. */
class RecordTypeTest {

    private record Visit(UUID id, UUID initiative, DayOfWeek weekday, LocalDate day, int guests, String note) {}

    private static final RecordType<Visit> VISIT = RecordType.simple("visit", "visit", Visit::initiative)
            .readableBy(ReadRule.TEAM)
            .page("/visits/{id}")
            .events("test.visited")
            .identifiedBy("visit", Visit::id)
            .audited("weekday", "weekday", Visit::weekday)
            .audited("day", "visited_on", Visit::day)
            .audited("guests", "guests", Visit::guests)
            .audited("note", "note", Visit::note)
            .recordedBy("person");

    private final Visit visit =
            new Visit(UUID.randomUUID(), UUID.randomUUID(), DayOfWeek.MONDAY, LocalDate.of(2026, 3, 2), 4, null);

    @Test
    void anEntryHasTheAuditedFieldsAsJsonValues() {
        AuditEntry entry = VISIT.entry("test.visited", visit);

        assertThat(entry.stream()).isEqualTo(AuditStream.initiative(visit.initiative()));
        assertThat(entry.data())
                .hasSize(5)
                .containsEntry("visit", visit.id().toString())
                .containsEntry("weekday", "MONDAY")
                .containsEntry("day", "2026-03-02")
                .containsEntry("guests", 4)
                .containsEntry("note", null);
    }

    @Test
    void anUndeclaredEventIsNotWritten() {
        assertThatThrownBy(() -> VISIT.entry("test.left", visit)).hasMessageContaining("test.left");
    }

    @Test
    void reservedAndRepeatedFieldNamesAreRejected() {
        assertThatThrownBy(() -> VISIT.audited("status", "status", Visit::note)).hasMessageContaining("reserved");
        assertThatThrownBy(() -> VISIT.audited("note", "other", Visit::note)).hasMessageContaining("twice");
    }

    @Test
    void twoRecordTypesCannotClaimTheSameThing() {
        Map.of(
                        "name visit", RecordType.withoutTable("visit"),
                        "table visit", RecordType.of("other", "visit"),
                        "event test.visited", RecordType.withoutTable("other").events("test.visited"),
                        "collection visits", RecordType.of("other", "other").page("/visits/{id}"))
                .forEach((claim, other) -> assertThatThrownBy(() -> new RecordTypes(List.of(VISIT, other)))
                        .hasMessageContaining(claim));
    }

    @Test
    void aRecordTypeRetainsOnlyItsOwnTablesAndEvents() {
        RecordTypes types = new RecordTypes(List.of(VISIT.retainedAs(RetentionClass.MONEY, "test.visited")));

        assertThat(types.retainedEvents()).containsOnlyKeys("test.visited");
        assertThat(types.retainedTables()).isEmpty();
        assertThatThrownBy(() -> new RecordTypes(List.of(VISIT.retainedAs(RetentionClass.MONEY, "person"))))
                .hasMessageContaining("person");
    }

    @Test
    void eventWithoutAReadRuleIsForAuditorsOnly() {
        RecordTypes types =
                new RecordTypes(List.of(VISIT, RecordType.withoutTable("other").events("test.without-rule")));

        assertThat(types.readRule(entry("test.visited"))).isEqualTo(ReadRule.TEAM);
        assertThat(types.readRule(entry("test.without-rule"))).isEqualTo(ReadRule.AUDITORS);
        assertThat(types.readRule(entry("test.undeclared"))).isEqualTo(ReadRule.AUDITORS);
    }

    private static HistoryEntry entry(String event) {
        return new HistoryEntry(
                "system", 1, Instant.EPOCH, ActingUser.Kind.values()[0], null, event, null, Map.of(), Map.of(), "00");
    }
}
