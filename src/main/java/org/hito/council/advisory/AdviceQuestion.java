package org.hito.council.advisory;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemDocument;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The input for consulting an advisory council; see {@link OpinionRequest}.
 *
 * @param project set for a project at a gate, otherwise null
 * @param deadline until when opinions are accepted
 */
public record AdviceQuestion(
        UUID body,
        UUID initiative,
        @Nullable Phase phase,
        @Nullable UUID project,
        String title,
        String text,
        List<ItemDocument> papers,
        Instant deadline) {}
