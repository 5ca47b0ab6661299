package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.assurance.proof.DocumentHashEntryFinder.SubmittedDocument;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.platform.ActingUser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that the audit entry with the hash of each document submitted to a council is found, even if other documents
 * have the same title or content.
 */
class DocumentHashEntryFinderTest {

    private static final AuditStream STREAM = AuditStream.initiative(UUID.randomUUID());
    private static final String SAME = "a".repeat(64);
    private static final String OTHER = "b".repeat(64);

    private final DocumentHashEntryFinder seals = new DocumentHashEntryFinder(new ProofScope(
            "Todo",
            "todo",
            new TreeMap<>(Comparator.comparing(AuditStream::name)),
            it -> true,
            it -> true,
            it -> true,
            List.of(),
            it -> true,
            List.of(),
            List.of(),
            List.of()));

    @Test
    void documentsWithTheSameTitleOrContentAreFoundSeparately() {
        submitted(3, "one", List.of(paper("Informe", SAME), paper("Informe", OTHER), paper("Costos y/o plazos", SAME)));
        submitted(4, "two", List.of(paper("Informe", SAME)));

        assertThat(seals.given.get(SAME))
                .extracting(
                        SubmittedDocument::item,
                        SubmittedDocument::name,
                        it -> it.place().at())
                .containsExactly(
                        tuple("one", "Informe", "data/papers/0/sha256"),
                        tuple("one", "Costos y/o plazos", "data/papers/2/sha256"),
                        tuple("two", "Informe", "data/papers/0/sha256"));
        assertThat(seals.given.get(OTHER)).extracting(SubmittedDocument::name).containsExactly("Informe");
    }

    @Test
    void documentsOfALegacyEntryAreFoundInItsEvidence() {
        submitted(5, "three", null);

        assertThat(seals.given.get(SAME)).extracting(it -> it.place().at()).containsExactly("leaf/evidence/Informe");
    }

    private void submitted(long seq, String item, @Nullable List<Map<String, String>> papers) {
        Map<String, @Nullable Object> data = new LinkedHashMap<>(Map.of("item", item));
        if (papers != null) {
            data.put("papers", papers);
        }
        seals.find(
                STREAM,
                new HistoryEntry(
                        STREAM.name(),
                        seq,
                        Instant.EPOCH,
                        ActingUser.Kind.PERSON,
                        null,
                        "council.item-submitted",
                        null,
                        Map.of("Informe", SAME),
                        data,
                        ""),
                true);
    }

    private static Map<String, String> paper(String name, String sha256) {
        return Map.of("name", name, "path", "/papers/1", "sha256", sha256);
    }
}
