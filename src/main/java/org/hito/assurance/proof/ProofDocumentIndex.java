package org.hito.assurance.proof;

import java.text.Collator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.history.AuditNames;
import org.hito.history.InitiativeHistory;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Builds the list of documents in a proof (a ZIP file that auditors verify offline), grouped by owner: initiatives and their
 * projects, then bodies, then models.
 */
@Component
class ProofDocumentIndex {

    /** Groups with more documents than this are collapsed at first. */
    private static final int SHORT = 12;

    /**
     * @param kind its label is {@code proof.paper.<kind>}
     * @param from distinguishes documents with the same name by date, person and context; otherwise null
     */
    public record Listed(
            String path, String name, String kind, @Nullable String from) {

        Listed of(@Nullable String other) {
            return new Listed(path, name, kind, other);
        }
    }

    /** @param projects the initiative's projects that have documents of their own */
    public record Group(String name, List<Listed> papers, List<Group> projects) {

        public int count() {
            return papers.size() + projects.stream().mapToInt(Group::count).sum();
        }

        public boolean open() {
            return count() <= SHORT;
        }
    }

    private final AuditNames names;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final DateFormatter dateFormatter;

    ProofDocumentIndex(
            AuditNames names, History history, InitiativeHistory initiativeHistory, DateFormatter dateFormatter) {
        this.names = names;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.dateFormatter = dateFormatter;
    }

    List<Group> of(List<ProofDocument> documents, Locale language) {
        Map<AuditStream, List<ProofDocument>> byStream = documents.stream()
                .filter(it -> it.isFor(language) && !it.missing())
                // readable copies come before the sealed originals
                .sorted(Comparator.comparing(it -> it.kind().equals("sealed")))
                .collect(Collectors.groupingBy(it -> it.home().stream(), LinkedHashMap::new, Collectors.toList()));
        Comparator<Map.Entry<AuditStream, List<ProofDocument>>> order = Comparator.comparing(it -> place(it.getKey()));
        Map<String, String> called = names.streamLabels(
                byStream.keySet().stream().map(AuditStream::name).toList());
        Comparator<Object> byName = Collator.getInstance(language);
        return byStream.entrySet().stream()
                .sorted(order.thenComparing(it -> name(called, it.getKey()), byName))
                .map(it -> group(name(called, it.getKey()), it.getValue(), byName))
                .toList();
    }

    private static String name(Map<String, String> called, AuditStream stream) {
        return called.getOrDefault(stream.name(), stream.name());
    }

    private static int place(AuditStream stream) {
        return stream.initiative().isPresent() ? 0 : stream.equals(AuditStream.MODELS) ? 2 : 1;
    }

    private Group group(String name, List<ProofDocument> documents, Comparator<Object> byName) {
        Set<UUID> projects = documents.stream()
                .map(it -> it.home().project())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        Map<UUID, String> called = names.all(projects);
        List<ProofDocument> own = new ArrayList<>();
        Map<UUID, List<ProofDocument>> theirs = new LinkedHashMap<>();
        for (ProofDocument proofDocument : documents) {
            UUID project = proofDocument.home().project();
            if (project == null || !called.containsKey(project)) {
                own.add(proofDocument);
            } else {
                theirs.computeIfAbsent(project, it -> new ArrayList<>()).add(proofDocument);
            }
        }
        return new Group(
                name,
                listed(own),
                theirs.entrySet().stream()
                        .map(it -> new Group(called.getOrDefault(it.getKey(), ""), listed(it.getValue()), List.of()))
                        .sorted(Comparator.comparing(Group::name, byName))
                        .toList());
    }

    private List<Listed> listed(List<ProofDocument> documents) {
        List<Listed> all = documents.stream()
                .map(it -> new Listed(it.path(), it.name().get(), it.kind(), null))
                .toList();
        Map<List<String>, List<Integer>> alike = IntStream.range(0, all.size())
                .boxed()
                .collect(Collectors.groupingBy(
                        it -> List.of(all.get(it).name(), all.get(it).kind())));
        alike.values().removeIf(it -> it.size() == 1);
        Map<History.EntryRef, String> from = from(alike.values().stream()
                .flatMap(List::stream)
                .flatMap(it -> place(documents.get(it)).stream())
                .collect(Collectors.toSet()));
        List<Listed> apart = new ArrayList<>(all);
        alike.values().forEach(same -> {
            Map<String, Integer> times = new HashMap<>();
            for (int it : same) {
                String origin = place(documents.get(it)).map(from::get).orElse("");
                int time = times.merge(origin, 1, Integer::sum);
                apart.set(it, all.get(it).of(time == 1 ? origin : origin + " (" + time + ")"));
            }
        });
        return apart;
    }

    private static Optional<History.EntryRef> place(ProofDocument proofDocument) {
        return Optional.ofNullable(proofDocument.from())
                .map(it -> new History.EntryRef(it.stream().name(), it.entry()));
    }

    /** The date and description of each of these entries. */
    private Map<History.EntryRef, String> from(Set<History.EntryRef> places) {
        return places.isEmpty()
                ? Map.of()
                : initiativeHistory.describe(List.copyOf(history.at(places).values())).stream()
                        .collect(Collectors.toMap(
                                it -> new History.EntryRef(
                                        it.entry().stream(), it.entry().seq()),
                                it -> dateFormatter.day(it.entry().at()) + ": " + it.sentence()));
    }
}
