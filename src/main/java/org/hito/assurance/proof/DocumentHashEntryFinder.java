package org.hito.assurance.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.CouncilAuditEvents;
import org.hito.creation.dossier.Submission;
import org.hito.document.DocumentAuditEvents;
import org.hito.history.AuditNames;
import org.hito.platform.Ids;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;

/**
 * Finds the audit entries that record the hashes of the documents in a proof (a ZIP file that auditors verify offline). The
 * first entry that records a document's hash counts.
 */
final class DocumentHashEntryFinder {

    private static final String SHA256 = "sha256";

    private final ProofScope proofScope;
    private final Set<String> items = new HashSet<>();

    /** Seals of files by document id, of dossiers by matter id, and of deployments by the hash of their models. */
    final Map<String, AuditValueLocation> files = new HashMap<>();

    /** The project in which each document was attached, if any. */
    final Map<String, UUID> projects = new HashMap<>();

    final Map<String, AuditValueLocation> dossiers = new HashMap<>();
    final Map<String, AuditValueLocation> deployments = new TreeMap<>();

    /** Forms, models and tables by key and version. */
    final Map<String, AuditValueLocation> models = new HashMap<>();

    /** For each document, the first form submission or other entry of the proof that mentions it. */
    final Map<String, AuditValueLocation> uses = new HashMap<>();

    /** Other documents submitted to bodies, by hash. Several may have the same hash. */
    final Map<String, List<SubmittedDocument>> given = new TreeMap<>();

    /**
     * @param name the name under which the body received it
     * @param address the URL of its page, or null if the entry has none
     */
    record SubmittedDocument(
            String item, String name, @Nullable String address, AuditValueLocation place) {}

    /** Forms, models and tables that the entries name with their version. */
    final SortedSet<String> references = new TreeSet<>();

    DocumentHashEntryFinder(ProofScope proofScope) {
        this.proofScope = proofScope;
        proofScope.dossiers().stream()
                .map(Submission::item)
                .map(Object::toString)
                .forEach(items::add);
    }

    /** Collects the entry's seals. Returns whether it has any, in which case a signed checkpoint must cover it. */
    boolean find(AuditStream stream, HistoryEntry entry, boolean disclosed) {
        if (disclosed && entry.reference() != null) {
            references.add(entry.reference());
        }
        if (disclosed) {
            Ids.find(value(entry, "project")).ifPresent(it -> attached(entry, it));
        }
        if (disclosed || entry.event().equals(WorkflowAuditEvents.TASK_SUBMITTED)) {
            used(stream, entry);
        }
        return switch (entry.event()) {
            case DocumentAuditEvents.UPLOADED -> file(stream, entry);
            case SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED ->
                items.contains(value(entry, "item")) && seal(dossiers, value(entry, "item"), stream, entry);
            case CouncilAuditEvents.ITEM_SUBMITTED -> disclosed && given(stream, entry);
            case WorkflowAuditEvents.MODEL_DEPLOYED ->
                disclosed && seal(deployments, value(entry, SHA256), stream, entry);
            case WorkflowAuditEvents.MODEL_SEALED -> disclosed && models(stream, entry);
            default -> false;
        };
    }

    /** Whether this entry is the first to seal one of these versions. */
    boolean first(HistoryEntry entry, Set<String> versions) {
        Map<?, ?> sealed = sealed(entry);
        return versions.stream().anyMatch(it -> sealed.containsKey(it) && !models.containsKey(it));
    }

    private static Map<?, ?> sealed(HistoryEntry entry) {
        return entry.event().equals(WorkflowAuditEvents.MODEL_SEALED)
                        && entry.data() != null
                        && entry.data().get("models") instanceof Map<?, ?> versions
                ? versions
                : Map.of();
    }

    private boolean models(AuditStream stream, HistoryEntry entry) {
        sealed(entry)
                .forEach((version, sha256) -> models.putIfAbsent(
                        String.valueOf(version),
                        new AuditValueLocation(stream, entry.seq(), "data/models/" + version, String.valueOf(sha256))));
        return true;
    }

    private boolean file(AuditStream stream, HistoryEntry entry) {
        long found = entry.evidence().entrySet().stream()
                .filter(it -> proofScope.files().test(it.getKey()))
                .filter(it -> files.putIfAbsent(
                                it.getKey(),
                                new AuditValueLocation(
                                        stream, entry.seq(), "leaf/evidence/" + it.getKey(), it.getValue()))
                        == null)
                .count();
        return found > 0;
    }

    private void attached(HistoryEntry entry, UUID project) {
        AuditNames.ids(String.valueOf(entry.data()))
                .filter(it -> files.containsKey(it.toString()))
                .forEach(it -> projects.putIfAbsent(it.toString(), project));
    }

    private void used(AuditStream stream, HistoryEntry entry) {
        if (!files.isEmpty()) {
            AuditNames.ids(String.valueOf(entry.data()))
                    .map(UUID::toString)
                    .filter(files::containsKey)
                    .forEach(it -> uses.putIfAbsent(it, new AuditValueLocation(stream, entry.seq(), "data")));
        }
    }

    private boolean given(AuditStream stream, HistoryEntry entry) {
        if (entry.data() != null && entry.data().get("papers") instanceof List<?> documents) {
            for (int i = 0; i < documents.size(); i++) {
                if (documents.get(i) instanceof Map<?, ?> document) {
                    given(
                            stream,
                            entry,
                            document.get("name"),
                            Objects.toString(document.get("path"), null),
                            document.get(SHA256),
                            "data/papers/" + i + "/" + SHA256);
                }
            }
        } else {
            // the format of earlier versions; a location is a slash-separated path, so a name that contains a slash has
            // none
            entry.evidence().forEach((name, hash) -> {
                if (!name.contains("/")) {
                    given(stream, entry, name, null, hash, "leaf/evidence/" + name);
                }
            });
        }
        return !entry.evidence().isEmpty();
    }

    private void given(
            AuditStream stream,
            HistoryEntry entry,
            @Nullable Object name,
            @Nullable String address,
            @Nullable Object hash,
            String place) {
        String sha256 = String.valueOf(hash);
        given.computeIfAbsent(sha256, it -> new ArrayList<>())
                .add(new SubmittedDocument(
                        value(entry, "item"),
                        String.valueOf(name),
                        address,
                        new AuditValueLocation(stream, entry.seq(), place, sha256)));
    }

    private static boolean seal(
            Map<String, AuditValueLocation> seals, String of, AuditStream stream, HistoryEntry entry) {
        return seals.putIfAbsent(
                        of, new AuditValueLocation(stream, entry.seq(), "data/" + SHA256, value(entry, SHA256)))
                == null;
    }

    private static String value(HistoryEntry entry, String key) {
        return entry.data() == null ? "" : String.valueOf(entry.data().get(key));
    }
}
