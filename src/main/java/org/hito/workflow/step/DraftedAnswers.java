package org.hito.workflow.step;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.SourceValues;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.prefill.DraftAnswerSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Lets a team's later steps offer the rows that it has only drafted so far. */
@Component
class DraftedAnswers implements DraftAnswerSource {

    private final StepDraftTable table;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final List<SeparateDrafts> separate;

    DraftedAnswers(StepDraftTable table, CurrentUser currentUser, JsonMapper json, List<SeparateDrafts> separate) {
        this.table = table;
        this.currentUser = currentUser;
        this.json = json;
        this.separate = separate;
    }

    @Override
    public boolean areSubmittedTogether(String partOf) {
        return separate.stream().anyMatch(it -> it.partOf().equals(partOf));
    }

    private record Key(UUID initiative, String form, List<String> except) {}

    @Override
    public Optional<ObjectNode> drafted(UUID initiative, String form, String offeredIn) {
        return stored(initiative, form, offeredIn)
                .map(it -> Draft.rowIds(it.mergeState()).identify((ObjectNode) json.readTree(it.data())));
    }

    @Override
    public SourceValues sources(UUID initiative, String form, String offeredIn) {
        return Draft.sourceValues(
                stored(initiative, form, offeredIn).map(StoredDraft::mergeState).orElse(null));
    }

    private Optional<StoredDraft> stored(UUID initiative, String form, String offeredIn) {
        List<String> except = separate.stream()
                .filter(it -> !it.forms().contains(offeredIn))
                .map(SeparateDrafts::partOf)
                .toList();
        return Optional.ofNullable(currentUser.get().person())
                .flatMap(person -> RequestCache.read(
                        new Key(initiative, form, except), () -> table.ofTeam(initiative, form, person, except)));
    }
}
