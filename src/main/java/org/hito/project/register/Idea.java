package org.hito.project.register;

/**
 * The basic description of a project.
 *
 * @param targetPublic the firms that it reaches
 * @param bottleneck the firms' need that it addresses
 */
public record Idea(
        String name,
        ProjectKind kind,
        String summary,
        String targetPublic,
        Intervention intervention,
        String bottleneck) {

    public Idea revised(String newSummary, String newTarget, Intervention newIntervention, String newBottleneck) {
        return new Idea(name, kind, newSummary, newTarget, newIntervention, newBottleneck);
    }
}
