package org.hito.modelling.editor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/** Finds the form-based edits ({@link GuidedChange}) that the model editor can offer for a file. */
@Component
class GuidedChanges {

    /** @param changes the keys of the changes that the element is offered for */
    record Offer(GuidedChange.Item item, List<String> changes) {}

    private final List<GuidedChange> changes;

    GuidedChanges(List<GuidedChange> changes) {
        this.changes = changes;
    }

    /** @param key empty for the most common change of the file's type */
    GuidedChange find(DraftFile file, String key) {
        return of(file).filter(it -> key.isEmpty() || it.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.not-found"));
    }

    boolean anyIn(DraftFile file) {
        try {
            return of(file).anyMatch(it -> !it.items(file).isEmpty());
        } catch (UnreadableFile damaged) {
            return false;
        }
    }

    List<Offer> offers(DraftFile file) {
        Map<String, Offer> offers = new LinkedHashMap<>();
        of(file).forEach(change -> change.items(file)
                .forEach(item -> offers.computeIfAbsent(item.element(), it -> new Offer(item, new ArrayList<>()))
                        .changes()
                        .add(change.key())));
        return List.copyOf(offers.values());
    }

    private Stream<GuidedChange> of(DraftFile file) {
        return changes.stream().filter(it -> it.type() == file.type());
    }
}
