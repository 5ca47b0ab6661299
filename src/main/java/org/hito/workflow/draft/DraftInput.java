package org.hito.workflow.draft;

import java.util.UUID;
import org.hito.form.FormSchema;
import org.hito.form.HtmlFormDecoder;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * What one request from a form's page brings to its draft.
 *
 * @param page null if the request does not say what its page had loaded. It then replaces the whole draft
 * @param automatic whether the page's script sent it
 */
public record DraftInput(Draft sent, @Nullable PageState page, boolean automatic) {

    public static DraftInput of(FormSchema schema, ObjectNode initial, MultiValueMap<String, String> params) {
        return new DraftInput(
                Draft.of(schema, initial, HtmlFormDecoder.decodeWithRowIds(schema, params, initial)),
                PageState.of(params).orElse(null),
                false);
    }

    /** An automatic save settles no conflict, because its page would not show the result. */
    public DraftInput savedAutomatically() {
        return new DraftInput(sent, page == null ? null : page.withoutChoices(), true);
    }

    /** @param stored null if there is no draft yet */
    public Merged mergeInto(@Nullable Draft stored, UUID person) {
        Merged merged = page == null ? Merged.replacing(sent) : DraftMerge.of(sent, stored, page, person);
        return stored == null ? merged : merged.following(stored.sources(), page);
    }

    /** Whether the page has loaded or saved exactly these answers. */
    public boolean hasShown(Draft stored) {
        return page == null || page.base().equals(stored.version());
    }

    /** Whether the page still has the answers that it was opened with, and nobody has typed on it. */
    public boolean isUntouched() {
        return page != null && page.revision() == 0 && sent.version().equals(page.base());
    }

    /** An open page also saves to learn of other people's changes. That must not count as writing. */
    public boolean mustStore(Merged merged, @Nullable Draft stored) {
        if (!automatic || page == null) {
            return true;
        }
        return stored == null
                ? !sent.version().equals(page.base())
                : !merged.draft().hasSameContentAs(stored);
    }
}
