package org.hito.project.register;

import org.jspecify.annotations.Nullable;

/**
 * The basic description of a project.
 *
 * @param targetPublic the firms that it reaches
 * @param intervention null if the project began as a small one
 * @param bottleneck the firms' need that it addresses
 */
public record Idea(
        String name,
        ProjectKind kind,
        String summary,
        String targetPublic,
        @Nullable Intervention intervention,
        String bottleneck) {

    public Idea revised(
            String newSummary, String newTarget, @Nullable Intervention newIntervention, String newBottleneck) {
        return new Idea(name, kind, newSummary, newTarget, newIntervention, newBottleneck);
    }
}
