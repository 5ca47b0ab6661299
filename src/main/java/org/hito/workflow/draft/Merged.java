package org.hito.workflow.draft;

import java.util.List;
import org.hito.command.FormVersion;
import org.hito.form.FormSources;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;

/** The result of a {@link DraftMerge}. */
public final class Merged {

    private final Draft draft;
    private final Draft sent;
    private final List<Change> unseen;
    private final boolean rewritten;

    /** @param rewritten whether the user's choice or a source has changed a field */
    Merged(Draft draft, Draft sent, List<Change> unseen, boolean rewritten) {
        this.draft = draft;
        this.sent = sent;
        this.unseen = List.copyOf(unseen);
        this.rewritten = rewritten;
    }

    /** The result of a request that replaces the whole draft. */
    static Merged replacing(Draft sent) {
        return new Merged(sent, sent, List.of(), false);
    }

    /** Applies the page's choices about the sources, unless the draft has changes that the page has not shown. */
    public Merged following(FormSources sources, @Nullable PageState page) {
        Draft followed = page == null
                ? draft.following(sources)
                : draft.following(sources, page.origins(), (unseen.isEmpty() ? page : page.withoutChoices())::decision);
        boolean changed = !sources.isEmpty() && !followed.version().equals(draft.version());
        return new Merged(followed, sent, unseen, rewritten || changed);
    }

    /** The draft to store. */
    public Draft draft() {
        return draft;
    }

    /** The base of the page from now on. It holds what the page sent, because the page does not show the rest. */
    FormVersion nextBase() {
        return sent.version();
    }

    /** Puts the next base into the parameters of the request, for a page that shows them again. */
    public void advance(MultiValueMap<String, String> params) {
        params.set(PageState.BASE, nextBase().toString());
    }

    /** Whether the draft has changes that the page has not shown, or anything to decide. */
    public boolean hasNews() {
        return draft.hasConflicts() || !draft.sourceQuestions().isEmpty() || !unseen.isEmpty();
    }

    /** Whether the user must see the draft again before submitting it. */
    public boolean needsReview() {
        return hasNews() || rewritten;
    }

    /** The keys of the form's top-level fields that have a conflict. */
    public List<String> contested() {
        return draft.conflicts().stream()
                .map(it -> Cell.topLevelKey(it.path()))
                .distinct()
                .toList();
    }

    List<Change> unseen() {
        return unseen;
    }
}
