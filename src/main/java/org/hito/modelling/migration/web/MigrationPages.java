package org.hito.modelling.migration.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.modelling.migration.MigrateInitiative;
import org.hito.modelling.migration.MigrationSubject;
import org.hito.modelling.migration.OutdatedProcessFinder;
import org.hito.modelling.migration.RehearseMigration;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.Ids;
import org.hito.platform.RequestCache;
import org.hito.platform.past.TodayOnly;
import org.hito.workflow.migration.StepWaivers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The page for migrating one initiative's running processes to the active model release. Its team and auditors can read
 * it; administrators see it without the initiative's content.
 */
@Controller
class MigrationPages {

    private final MigrationSubject.Loader subjects;
    private final OutdatedProcessFinder outdated;
    private final ModelReleases releases;
    private final StepWaivers waivers;
    private final InitiativeFrames frames;
    private final Commands commands;

    MigrationPages(
            MigrationSubject.Loader subjects,
            OutdatedProcessFinder outdated,
            ModelReleases releases,
            StepWaivers waivers,
            InitiativeFrames frames,
            Commands commands) {
        this.subjects = subjects;
        this.outdated = outdated;
        this.releases = releases;
        this.waivers = waivers;
        this.frames = frames;
        this.commands = commands;
    }

    /** The second path is requested when the user changes the language while reading a rehearsal. */
    @TodayOnly
    @GetMapping({"/initiatives/{id}/migration", "/initiatives/{id}/migration/rehearsal"})
    String show(@PathVariable String id, Model model) {
        MigrationSubject subject = subjects.find(Target.of(Ids.ofInitiative(id)));
        if (subject.sight().submittedOnly()) {
            subject.permission().require();
        }
        boolean nameOnly = subject.sight() == InitiativeAccess.Sight.NAME;
        model.addAttribute("subject", subject);
        model.addAttribute("initiative", nameOnly ? null : frames.of(subject.id()));
        model.addAttribute("waivers", nameOnly ? List.of() : waivers.of(subject.id()));
        model.addAttribute("active", releases.active());
        model.addAttribute("outdated", outdated.existsIn(subject.id()));
        model.addAttribute("mayMigrate", commands.permits(MigrateInitiative.class, subject));
        return "modelling/migration/initiative";
    }

    /** The report is not stored, so this page does not redirect. */
    @PostMapping("/initiatives/{id}/migration/rehearsal")
    String rehearse(@PathVariable String id, @RequestParam(required = false) @Nullable String release, Model model) {
        model.addAttribute(
                "report",
                commands.run(
                        RehearseMigration.class,
                        Target.of(Ids.ofInitiative(id)),
                        new RehearseMigration.RehearsalRequest(release)));
        return RequestCache.during(() -> show(id, model));
    }
}
