package org.hito.modelling.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.modelling.comparison.ReleaseComparison;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.modelling.release.ReleaseUsage;
import org.hito.platform.RequestCache;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.validation.ModelFault;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds the views of model releases (versions of the chamber's processes and forms) for the REST API and the pages.
 */
@Component
class ReleaseViews implements ApiView<ModelRelease, ReleaseViews.ReleaseDetails> {

    /** @param element empty if the problem concerns the whole file */
    public record ReleaseProblem(String file, String element, String message) {}

    /** @param initiatives how many initiatives have work in progress on the release */
    public record ReleaseSummary(
            UUID id,
            int number,
            String description,
            ReleaseStatus status,
            String hash,
            @Nullable Instant activatedAt,
            int initiatives) {}

    /**
     * @param files the names of the chamber's own files
     * @param problems what blocks the release
     * @param warnings what does not block it
     */
    public record ReleaseDetails(
            UUID id,
            int number,
            String description,
            ReleaseStatus status,
            String hash,
            @Nullable Instant activatedAt,
            int initiatives,
            int revision,
            @Nullable UUID base,
            List<String> files,
            List<ReleaseProblem> problems,
            List<ReleaseProblem> warnings,
            List<String> may) {}

    private final ModelReleases releases;
    private final ReleaseUsage usage;
    private final Commands commands;
    private final MessageFormatter messageFormatter;
    private final Assignees assignees;
    private final ReleaseComparison comparison;

    ReleaseViews(
            ModelReleases releases,
            ReleaseUsage usage,
            Commands commands,
            MessageFormatter messageFormatter,
            Assignees assignees,
            ReleaseComparison comparison) {
        this.releases = releases;
        this.usage = usage;
        this.commands = commands;
        this.messageFormatter = messageFormatter;
        this.assignees = assignees;
        this.comparison = comparison;
    }

    /** The newest first. */
    PageOf<ReleaseSummary> page(@Nullable String after, @Nullable Integer limit) {
        return PageOf.of(releases.all(), after, PageLimit.of(limit), ModelRelease::id)
                .map(this::summary);
    }

    ReleaseSummary summary(ModelRelease it) {
        return new ReleaseSummary(
                it.id(), it.number(), description(it), it.status(), it.hash(), it.activatedAt(), usage.count(it));
    }

    @Override
    public ReleaseDetails view(ModelRelease it) {
        return RequestCache.during(() -> details(it));
    }

    private ReleaseDetails details(ModelRelease it) {
        Map<String, byte[]> files = releases.ownFiles(it.id());
        List<ModelFault> faults = new ArrayList<>(releases.problems(it));
        faults.addAll(assignees.warnings(files));
        return new ReleaseDetails(
                it.id(),
                it.number(),
                description(it),
                it.status(),
                it.hash(),
                it.activatedAt(),
                usage.count(it),
                it.revision(),
                it.base(),
                List.copyOf(files.keySet()),
                describe(faults, it::isBlockedBy),
                Stream.concat(
                                describe(faults, fault -> !it.isBlockedBy(fault)).stream(),
                                comparison.warnings(it).stream()
                                        .map(warning -> new ReleaseProblem(
                                                warning.file(), warning.element(), warning.message())))
                        .toList(),
                commands.may(it));
    }

    private String description(ModelRelease release) {
        if (release.base() != null) {
            return release.description();
        }
        return messageFormatter.format(
                release.isStandard() ? "model-release.standard" : "model-release.folder", Map.of());
    }

    private static List<ReleaseProblem> describe(List<ModelFault> faults, Predicate<ModelFault> wanted) {
        return faults.stream()
                .filter(wanted)
                .map(it -> new ReleaseProblem(it.file(), it.element(), it.message(LocaleContextHolder.getLocale())))
                .toList();
    }
}
