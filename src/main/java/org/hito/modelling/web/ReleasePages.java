package org.hito.modelling.web;

import java.util.List;
import java.util.Locale;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.release.ApprovalSetting;
import org.hito.modelling.release.Bypasses;
import org.hito.modelling.release.DraftRelease;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseFiles;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.modelling.release.ReleaseUploads;
import org.hito.modelling.release.ReleaseUsage;
import org.hito.platform.problem.TooLarge;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.engine.ShippedModels;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the list of model releases (versions of the chamber's processes and forms) and the page of each. */
@Controller
class ReleasePages {

    private final ModelReleases releases;
    private final ReleaseViews views;
    private final ReleaseUsage usage;
    private final ApprovalSetting approval;
    private final Commands commands;
    private final People people;
    private final Bypasses bypasses;

    ReleasePages(
            ModelReleases releases,
            ReleaseViews views,
            ReleaseUsage usage,
            ApprovalSetting approval,
            Commands commands,
            People people,
            Bypasses bypasses) {
        this.releases = releases;
        this.views = views;
        this.usage = usage;
        this.approval = approval;
        this.commands = commands;
        this.people = people;
        this.bypasses = bypasses;
    }

    @GetMapping("/model-releases")
    String list(@RequestParam(required = false) @Nullable String after, Locale locale, Model model) {
        model.addAttribute("releases", views.page(after, null))
                .addAttribute("active", views.summary(releases.active()))
                .addAttribute("activeModels", usage.activeModels(locale))
                .addAttribute("voteRequired", approval.isVoteRequired())
                .addAttribute("mayDraft", commands.permits(DraftRelease.class, releases.active()));
        describeUploads(model);
        return "modelling/releases";
    }

    @GetMapping("/model-releases/{id}")
    String show(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        ModelRelease release = releases.visible(id);
        ReleaseViews.ReleaseDetails details = views.view(release);
        List<String> shownOnDiagrams =
                bypasses.of(release).stream().map(Bypasses.Bypass::message).toList();
        model.addAttribute("release", release)
                .addAttribute(
                        "otherWarnings",
                        details.warnings().stream()
                                .filter(it -> !shownOnDiagrams.contains(it.message()))
                                .toList())
                .addAttribute("details", details)
                .addAttribute("base", release.base() == null ? null : releases.get(release.base()))
                .addAttribute("problemsByFile", FileProblems.of(details.problems()))
                .addAttribute("toMigrate", toMigrate(release))
                .addAttribute("mayEdit", releases.mayEdit(release).isGranted())
                .addAttribute(
                        "initiatives",
                        PageOf.of(
                                usage.initiatives(release),
                                after,
                                PageLimit.of(null),
                                ReleaseUsage.NamedInitiative::id));
        describeUploads(model);
        return "modelling/release";
    }

    /** The page of the active release offers every migration, because that is the next step after an activation. */
    private List<ModelRelease> toMigrate(ModelRelease shown) {
        if (shown.activatedAt() == null || !people.current().has(Role.ADMINISTRATOR)) {
            return List.of();
        }
        return usage.withOutdatedWork().stream()
                .filter(it -> shown.status() == ReleaseStatus.ACTIVE || it.equals(shown))
                .toList();
    }

    private static void describeUploads(Model model) {
        model.addAttribute(
                        "modules",
                        ShippedModels.files().keySet().stream()
                                .map(it -> it.split("/")[1])
                                .distinct()
                                .toList())
                .addAttribute("defaultModule", ReleaseUploads.DEFAULT_MODULE)
                .addAttribute("uploadLimits", new Object[] {
                    TooLarge.megabytes(ReleaseUploads.MAX_UPLOAD_BYTES),
                    ReleaseFiles.MAX_FILES,
                    TooLarge.megabytes(ReleaseFiles.MAX_FILE_BYTES),
                    TooLarge.megabytes(ReleaseFiles.MAX_TOTAL_BYTES)
                });
    }
}
