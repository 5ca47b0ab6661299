package org.hito.publication.document;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.initiative.Phase;

/**
 * The only answers that may appear in the cluster's document, which is meant to leave the chamber. Never add contact data,
 * files, a field that holds a person or an organisation, commitments, resources, needs, bottlenecks, conflicts, opinions on
 * the activity or the institutions, ballots, remarks or justifications.
 */
enum AllowedAnswers {
    REGISTER_INITIATIVE(Phase.MOBILISATION, "opportunity objectives otherObjective municipalities.municipality"),
    FORMULATE_HYPOTHESIS(Phase.MOBILISATION, "hypothesis whyHere advantages products.product"),
    ASSESS_ENVIRONMENT(Phase.MOBILISATION, "firmCount jobCount yearlySales figuresYear figuresSource"),
    DESCRIBE_BACKGROUND(
            Phase.STRATEGY,
            "currentSituation regionHistory",
            "regionalFigures.figure regionalFigures.value regionalFigures.unit regionalFigures.year regionalFigures.source"),
    CHARACTERISE_CLUSTER(
            Phase.STRATEGY,
            "economicReading businessReading firmsLarge firmsMedium firmsSmall firmsMicro jobs gdpShare",
            "yearlySales yearlyExports addedValue dataYear dataSource",
            "linkedActivities.activityName linkedActivities.relation linkedActivities.firmCount linkedActivities.comment"),
    IDENTIFY_MARKETS(
            Phase.STRATEGY,
            "studySummary products.product products.potential products.why trends.trend trends.effect",
            "markets.market markets.productSought markets.yearlyImports markets.growth markets.priority markets.requirements"),
    IDENTIFY_CRITICAL_ACTIVITIES(
            Phase.STRATEGY,
            "studySummary activities.activity activities.chainLink activities.criticality activities.why"),
    MAP_CLUSTER(
            Phase.STRATEGY,
            "asIs shouldBe links.from links.to links.nature links.strength links.critical",
            "components.name components.role components.state components.presence components.quantity components.quality"),
    DEFINE_VISION(Phase.STRATEGY, "vision horizonYear meaning challenges.challenge challenges.axis challenges.horizon"),
    WRITE_NARRATIVE(
            Phase.STRATEGY,
            "narrative tagline differentiators.factor differentiators.proof",
            "segments.segment segments.market segments.growthGoal segments.priority"),
    SECURE_RESOURCES(Phase.STRUCTURING, "yearlyBudget"),
    DESIGN_ORGANISATION(Phase.STRUCTURING, "workingGroups.theme"),
    DEFINE_GOVERNANCE(
            Phase.STRUCTURING,
            "decisionRights.body decisionRights.frequency decisionRights.decides rules.subject rules.rule"),
    PLAN_ACTIONS(
            Phase.STRUCTURING,
            "strategies.axis strategies.strategy",
            "actions.action actions.deliverable actions.start actions.end actions.indicator"),
    SCHEDULE_ACTIVITIES(
            Phase.IMPLEMENTATION,
            "activities.activity activities.deliverable activities.start activities.end",
            "activities.indicator activities.unit activities.baseline activities.target");

    private final Phase phase;
    private final Set<String> paths;

    AllowedAnswers(Phase phase, String... paths) {
        this.phase = phase;
        this.paths = Set.of(String.join(" ", paths).split(" ", -1));
    }

    static Optional<AllowedAnswers> ofForm(String form) {
        return Stream.of(values()).filter(it -> it.form().equals(form)).findFirst();
    }

    String form() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The phase of the step in the shipped models. */
    Phase phase() {
        return phase;
    }

    boolean holdsActions() {
        return this == PLAN_ACTIONS || this == SCHEDULE_ACTIVITIES;
    }

    /** A column's path starts with the key of its list. */
    Set<String> paths() {
        return paths;
    }
}
