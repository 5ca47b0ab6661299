package org.hito.organisation.enrolment;

import java.util.List;
import java.util.Optional;
import org.hito.identity.community.CommunitySetting;
import org.hito.identity.community.CommunitySettings;
import org.hito.workflow.engine.Decisions;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The setting that lists the municipalities whose firms may join an initiative. The eligibility decision table receives
 * the result as its input {@code inRegion}.
 */
@Component
@Order(8)
public class RegionSetting implements CommunitySetting {

    public static final String NAME = "REGION";

    private final CommunitySettings settings;
    private final Decisions decisions;

    RegionSetting(CommunitySettings settings, Decisions decisions) {
        this.settings = settings;
        this.decisions = decisions;
    }

    public Region current() {
        return Region.parse(settings.value(this));
    }

    /** The municipalities to show beside these enrolments: none unless the region has excluded one of them. */
    public List<String> explaining(List<Enrolment> enrolments) {
        boolean excludes = enrolments.stream().anyMatch(it -> it.reasons().contains(Eligibility.OUTSIDE_REGION));
        return excludes && isApplied() ? current().text().lines().toList() : List.of();
    }

    /** False if the community has its own eligibility table, with a list of municipalities in it. */
    boolean isApplied() {
        return decisions.reads(Eligibility.DECISION, Eligibility.IN_REGION);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String configured() {
        return "";
    }

    @Override
    public List<SettingChoice> choices() {
        return List.of();
    }

    @Override
    public Kind kind() {
        return Kind.LINES;
    }

    @Override
    public Part part() {
        return Part.WHO_WE_ARE;
    }

    @Override
    public String read(String typed) {
        return Region.validated(typed, current()).text();
    }

    @Override
    public Optional<String> note() {
        if (!isApplied()) {
            return Optional.of("community.note.own-eligibility-table");
        }
        return current().unknownLines().isEmpty() ? Optional.empty() : Optional.of("problem.region-unknown");
    }

    @Override
    public List<String> noteArguments() {
        return List.of(String.join("; ", current().unknownLines()));
    }
}
