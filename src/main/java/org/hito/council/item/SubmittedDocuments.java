package org.hito.council.item;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the documents that were submitted to a council for a vote, in the format of the submission's audit entry.
 * Documents added or removed at a session are left out, because they have their own entries.
 */
public final class SubmittedDocuments {

    private static final String OF_SESSION = "/sessions/";

    private SubmittedDocuments() {}

    /** Returns the documents in the format of the audit entry. */
    public static List<Map<String, String>> of(List<ItemDocument> documents) {
        return documents.stream()
                .filter(it -> !it.href().startsWith(OF_SESSION))
                .map(it -> Map.of("name", it.name(), "path", it.href(), "sha256", it.sha256()))
                .toList();
    }

    /** Does the same for the JSON stored in the table, which may be corrupt. */
    public static @Nullable Object fromStored(@Nullable Object documents) {
        return documents instanceof List<?> all
                ? all.stream()
                        .filter(it -> !(it instanceof Map<?, ?> paper
                                && String.valueOf(paper.get("href")).startsWith(OF_SESSION)))
                        .map(SubmittedDocuments::toAuditFormat)
                        .toList()
                : documents;
    }

    private static Object toAuditFormat(@Nullable Object kept) {
        return kept instanceof Map<?, ?> paper && paper.keySet().equals(Set.of("name", "href", "sha256"))
                ? Map.of(
                        "name", String.valueOf(paper.get("name")),
                        "path", String.valueOf(paper.get("href")),
                        "sha256", String.valueOf(paper.get("sha256")))
                : Objects.toString(kept);
    }
}
