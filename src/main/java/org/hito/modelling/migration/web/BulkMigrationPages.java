package org.hito.modelling.migration.web;

import org.hito.command.Commands;
import org.hito.modelling.migration.BulkMigrationQueue;
import org.hito.modelling.migration.OutdatedProcessFinder;
import org.hito.modelling.migration.RehearseBulkMigration;
import org.hito.modelling.migration.StartBulkMigration;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The page for migrating all initiatives from one model release (version of the processes and forms) to the active one,
 * for administrators and auditors.
 */
@Controller
class BulkMigrationPages {

    private final ModelReleases releases;
    private final OutdatedProcessFinder outdated;
    private final BulkMigrationQueue queue;
    private final Commands commands;

    BulkMigrationPages(
            ModelReleases releases, OutdatedProcessFinder outdated, BulkMigrationQueue queue, Commands commands) {
        this.releases = releases;
        this.outdated = outdated;
        this.queue = queue;
        this.commands = commands;
    }

    @GetMapping("/model-releases/{id}/migration")
    String show(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        ModelRelease source = releases.visible(id);
        model.addAttribute("source", source);
        model.addAttribute("active", releases.active());
        model.addAttribute("outdated", outdated.initiativesOn(source).size());
        model.addAttribute("progress", queue.progress(source.id()));
        model.addAttribute("items", queue.items(source.id(), after, PageLimit.DEFAULT));
        model.addAttribute("mayRehearse", commands.permits(RehearseBulkMigration.class, source));
        model.addAttribute("mayMigrate", commands.permits(StartBulkMigration.class, source));
        return "modelling/migration/bulk";
    }
}
