package org.hito.creation.dossier.web;

import java.util.List;
import java.util.Optional;
import org.hito.creation.dossier.DossierView;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.NonAdmittedFirmFinder;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.creation.dossier.layout.DossierLayouts;
import org.hito.creation.phase.VoteDelayMessages;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages that show an initiative's dossier on screen, for printing and as a PDF. */
@Controller
class DossierPages {

    private final VisibleDossiers dossiers;
    private final NonAdmittedFirmFinder nonAdmittedFirmFinder;
    private final DossierLayouts layouts;
    private final InitiativeFrames frames;
    private final DossierDownload download;
    private final VoteDelayMessages voteDelayMessages;

    DossierPages(
            VisibleDossiers dossiers,
            NonAdmittedFirmFinder nonAdmittedFirmFinder,
            DossierLayouts layouts,
            InitiativeFrames frames,
            DossierDownload download,
            VoteDelayMessages voteDelayMessages) {
        this.dossiers = dossiers;
        this.nonAdmittedFirmFinder = nonAdmittedFirmFinder;
        this.layouts = layouts;
        this.frames = frames;
        this.download = download;
        this.voteDelayMessages = voteDelayMessages;
    }

    @GetMapping("/initiatives/{id}/dossier")
    String dossier(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable Integer round,
            Model model) {
        show(id, phase, round, model);
        return "creation/dossier";
    }

    @GetMapping("/initiatives/{id}/dossier/print")
    String print(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable Integer round,
            Model model) {
        show(id, phase, round, model);
        return "creation/dossier-print";
    }

    @GetMapping("/initiatives/{id}/dossier.pdf")
    ResponseEntity<byte[]> pdf(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String phase,
            @RequestParam(required = false) @Nullable Integer round) {
        return download.of(id, phase, round);
    }

    private void show(String id, @Nullable String phase, @Nullable Integer round, Model model) {
        Initiative initiative = dossiers.initiative(Ids.ofInitiative(id));
        List<FrozenDossier> submitted = dossiers.submitted(initiative);
        List<Phase> readable = dossiers.readable(initiative);
        Optional<Phase> shown = phase == null || phase.isEmpty()
                ? first(initiative, submitted, readable)
                : Optional.of(DossierApi.phase(phase));
        DossierView dossier =
                shown.map(it -> dossiers.of(initiative, it, round)).orElse(null);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("phases", readable);
        model.addAttribute("phase", shown.orElse(null));
        model.addAttribute("dossier", dossier);
        model.addAttribute(
                "newerRevisions", dossier == null ? List.of() : dossiers.newerRevisions(initiative, dossier));
        model.addAttribute(
                "dossierLayout", dossier == null ? null : layouts.of(dossier, LocaleContextHolder.getLocale()));
        model.addAttribute(
                "outside",
                dossier == null || dossier.submitted() != null
                        ? List.of()
                        : nonAdmittedFirmFinder.of(initiative.id(), dossier));
        model.addAttribute(
                "elsewhere",
                shown.filter(it -> initiative.milestone(it).broughtIn()).isPresent());
        boolean seesWork = dossiers.seesWork(initiative);
        model.addAttribute("seesWork", seesWork);
        model.addAttribute(
                "voteWait",
                shown.filter(it -> seesWork && dossier != null && dossier.hasSubmissionForm())
                        .flatMap(it -> voteDelayMessages.afterSubmission(initiative.id(), it))
                        .orElse(null));
        List<FrozenDossier> submissions = submitted.stream()
                .filter(it -> it.phase() == shown.orElse(null))
                .toList();
        model.addAttribute("submissions", submissions);
        model.addAttribute("pdfRound", pdfRound(dossier, submissions));
    }

    /** The submission that is shown. Work in progress has no PDF, so its page offers the last submission. */
    private static @Nullable Integer pdfRound(@Nullable DossierView dossier, List<FrozenDossier> submissions) {
        if (dossier == null || submissions.isEmpty()) {
            return null;
        }
        return dossier.submitted() != null
                ? dossier.round()
                : submissions.getLast().round();
    }

    /** The running phase; else the last that was submitted; else the first that may be read. */
    private static Optional<Phase> first(Initiative initiative, List<FrozenDossier> submitted, List<Phase> readable) {
        if (initiative.phase() != null && readable.contains(initiative.phase())) {
            return Optional.of(initiative.phase());
        }
        return submitted.stream()
                .map(FrozenDossier::phase)
                .filter(readable::contains)
                .reduce((earlier, later) -> later)
                .or(() -> readable.stream().findFirst());
    }
}
