package org.hito.modelling.approval.web;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.modelling.approval.ReleaseVotes;
import org.hito.modelling.comparison.DecisionReplay;
import org.hito.modelling.comparison.FileChanges;
import org.hito.modelling.comparison.ReleaseComparison;
import org.hito.modelling.comparison.TableImpact;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

@Controller
class ReleaseChangesPages {

    public record Mark(String element, String text, String marker, String path) {}

    /** @param marks the steps to mark on the diagram */
    public record FileSection(
            String anchor,
            FileChanges file,
            List<Mark> marks,
            @Nullable TableImpact impact) {

        public boolean hasDiagram() {
            return file.file().endsWith(".bpmn")
                    && (file.status() == FileChanges.Status.ADDED || file.status() == FileChanges.Status.CHANGED);
        }
    }

    private final ModelReleases releases;
    private final ReleaseVotes votes;
    private final ReleaseComparison comparison;
    private final DecisionReplay replay;
    private final MessageFormatter messageFormatter;

    ReleaseChangesPages(
            ModelReleases releases,
            ReleaseVotes votes,
            ReleaseComparison comparison,
            DecisionReplay replay,
            MessageFormatter messageFormatter) {
        this.releases = releases;
        this.votes = votes;
        this.comparison = comparison;
        this.replay = replay;
        this.messageFormatter = messageFormatter;
    }

    @GetMapping("/model-releases/{id}/changes")
    String changes(@PathVariable String id, Model model) {
        ModelRelease release = votes.readable(id);
        List<FileChanges> files = comparison.changes(release);
        Map<String, TableImpact> impacts =
                replay.impacts(release, files).stream().collect(Collectors.toMap(TableImpact::file, it -> it));
        List<FileSection> sections = new ArrayList<>();
        for (FileChanges file : comparison.summary(release)) {
            String anchor = "file-" + sections.size();
            sections.add(new FileSection(anchor, file, marks(file, anchor), impacts.get(file.file())));
        }
        model.addAttribute("release", release)
                .addAttribute("comparedWith", comparison.comparedWith(release))
                .addAttribute("vote", votes.of(release))
                .addAttribute("readsAllReleases", votes.readsAllReleases())
                .addAttribute("differences", files)
                .addAttribute("sections", sections);
        return "modelling/changes";
    }

    /** Served as plain text, so that a browser never renders an uploaded file. */
    @GetMapping("/model-releases/{id}/changes/diagram")
    ResponseEntity<byte[]> diagram(@PathVariable String id, @RequestParam(defaultValue = "") String file) {
        byte[] content = releases.allFiles(votes.readable(id).id()).get(file);
        if (content == null || !file.endsWith(".bpmn")) {
            throw new NotFound("problem.model-not-found");
        }
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(content);
    }

    private List<Mark> marks(FileChanges file, String anchor) {
        List<Mark> marks = new ArrayList<>();
        for (int i = 0; i < file.changes().size(); i++) {
            FileChanges.Change change = file.changes().get(i);
            if (file.file().endsWith(".bpmn")
                    && change.status() != FileChanges.Status.REMOVED
                    && !change.element().isEmpty()) {
                marks.add(new Mark(
                        change.element(),
                        messageFormatter.format("model-changes.status." + change.status(), Map.of()),
                        change.status() == FileChanges.Status.ADDED ? "is-added" : "is-changed",
                        "#" + anchor + "-" + i));
            }
        }
        return marks;
    }
}
