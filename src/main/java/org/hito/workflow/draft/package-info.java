/**
 * Merges what several pages write into one draft, by field and by row. Start with
 * {@link org.hito.workflow.draft.DraftMerge}. The owners of the forms store the drafts.
 */
@NamedInterface("draft")
@NullMarked
package org.hito.workflow.draft;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
