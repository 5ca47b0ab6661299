package org.hito.assurance.analysis.web;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.assurance.analysis.PastVersions;
import org.hito.assurance.analysis.PastVersions.VersionComparison;
import org.hito.assurance.analysis.VersionChange;
import org.hito.workflow.engine.DeployedSources.Source;
import org.hito.workflow.engine.DeployedVersions.Kind;
import org.hito.workflow.engine.DeployedVersions.Version;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages that show past versions of forms and models, and their changes as text and on the diagram. */
@Controller
class PastVersionPages {

    private static final Map<VersionChange.Kind, String> MARKERS = Map.of(
            VersionChange.Kind.ADDED, "is-added",
            VersionChange.Kind.REMOVED, "is-removed");

    private final PastVersions versions;
    private final MessageSource messages;

    PastVersionPages(PastVersions versions, MessageSource messages) {
        this.versions = versions;
        this.messages = messages;
    }

    /**
     * @param of the key and version, as audit entries name them; if omitted, all resources are listed
     * @param kind the kind of resource to list
     */
    @GetMapping("/versions")
    String versions(
            @RequestParam(required = false) @Nullable String of,
            @RequestParam(required = false) @Nullable Integer with,
            @RequestParam(defaultValue = "MODEL") Kind kind,
            Locale locale,
            Model page) {
        if (of == null || of.isBlank()) {
            page.addAttribute("things", versions.all(kind));
            page.addAttribute("kinds", Kind.values());
            page.addAttribute("kind", kind);
            return "assurance/versions";
        }
        VersionComparison versionComparison = versions.show(of.strip(), with);
        Version other = versionComparison.other();
        if (other != null && other.version() > versionComparison.version().version()) {
            // always compare from the older version to the newer one, so that later additions show as added
            versionComparison = versions.show(
                    versionComparison.thing().key() + ":" + other.version(),
                    versionComparison.version().version());
        }
        page.addAttribute("shown", versionComparison);
        page.addAttribute("ruleTasks", versions.ruleTasks(versionComparison.version()));
        page.addAttribute("notes", notes(versionComparison.changes(), false, locale));
        page.addAttribute("removed", notes(versionComparison.changes(), true, locale));
        return "assurance/version";
    }

    @GetMapping("/versions/source")
    ResponseEntity<byte[]> source(@RequestParam(defaultValue = "") String of) {
        Source source = versions.source(of);
        String name = source.name().substring(source.name().lastIndexOf('/') + 1);
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment().filename(name).build().toString())
                .body(source.content());
    }

    /** One note per element, with all its changes. Removed elements are annotated on the older diagram. */
    private List<DiagramNote> notes(List<VersionChange> changes, boolean removed, Locale locale) {
        return changes.stream()
                .filter(it -> (it.kind() == VersionChange.Kind.REMOVED) == removed)
                .collect(Collectors.groupingBy(VersionChange::element, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(it -> new DiagramNote(
                        it.getKey(),
                        it.getValue().stream()
                                .map(versionChange ->
                                        messages.getMessage("Change." + versionChange.kind() + ".sign", null, locale))
                                .collect(Collectors.joining(" ")),
                        MARKERS.getOrDefault(it.getValue().get(0).kind(), "is-changed"),
                        "#change-" + it.getKey()))
                .toList();
    }
}
