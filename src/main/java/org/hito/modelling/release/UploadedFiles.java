package org.hito.modelling.release;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.problem.BadInput;
import org.hito.workflow.region.RegionFolder;
import org.hito.workflow.validation.ModelFiles;
import org.springframework.util.StringUtils;

/**
 * Collects the process models, forms and translations of an upload, unpacking ZIP archives, and gives each file its
 * path in a model release.
 */
final class UploadedFiles {

    /** The layout of {@code hito.models-dir}, inside any wrapping folders. */
    private static final Pattern LAID_OUT = Pattern.compile("(?i)(?:.*/)?((?:bpmn|forms)/[^/]+/)[^/]+");

    private static final Pattern MODEL_ID =
            Pattern.compile("<(?:\\w{1,20}:)?(?:process|decision)\\b[^<>]*?\\sid=\"([\\w-]+)\"");

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final Set<String> looseForms = new HashSet<>();
    private final Set<String> knownNames;
    private final String module;
    private boolean hasArchive;

    /**
     * @param knownNames the files that an uploaded one may replace
     * @param module the folder for new files that come without one
     */
    UploadedFiles(Set<String> knownNames, String module) {
        this.knownNames = knownNames;
        this.module = module;
    }

    void add(String fileName, byte[] content) {
        if (ReleaseArchive.isArchive(content) || fileName.endsWith(".zip")) {
            hasArchive = true;
            ReleaseArchive.read(content, this::addFile);
        } else {
            addFile(fileName, content);
        }
    }

    /** Moves each new form that came without a folder to that of an uploaded process which uses it. */
    void placeLooseForms() {
        for (String form : looseForms) {
            files.entrySet().stream()
                    .filter(it -> it.getKey().endsWith(".bpmn"))
                    .filter(it -> ModelFiles.usesForm(it.getValue(), ModelFiles.id(form)))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .map(it -> "forms/" + it.split("/", -1)[1] + form.substring(form.lastIndexOf('/')))
                    .filter(it -> !files.containsKey(it))
                    .ifPresent(it -> files.put(it, files.remove(form)));
        }
    }

    SortedMap<String, byte[]> files() {
        return files;
    }

    boolean hasArchive() {
        return hasArchive;
    }

    private void addFile(String path, byte[] content) {
        String name = nameInRelease(path, content);
        if (!RegionFolder.isReadable(name)) {
            throw new BadInput("problem.model-release-file-name", path);
        }
        if (files.put(name, content) != null) {
            throw new BadInput("problem.model-release-file-twice", name);
        }
        if (name.endsWith(".form")
                && !knownNames.contains(name)
                && !LAID_OUT.matcher(path).matches()) {
            looseForms.add(name);
        }
        ReleaseFiles.requireWithinLimits(files);
    }

    private String nameInRelease(String path, byte[] content) {
        String fileName = path.substring(path.lastIndexOf('/') + 1);
        String stem = fileName.replaceFirst("\\.[^.]*$", "");
        String ending = fileName.substring(stem.length()).toLowerCase(Locale.ROOT);
        if (ending.equals(".properties")) {
            return "i18n/" + fileName.toLowerCase(Locale.ROOT);
        }
        Matcher laidOut = LAID_OUT.matcher(path);
        if (laidOut.matches()) {
            String name = laidOut.group(1).toLowerCase(Locale.ROOT) + stem + ending;
            return known(name).orElse(ModelFiles.spelledLikeId(name, content));
        }
        // Camunda Modeler proposes names such as diagram_1.bpmn, so the id decides.
        String byId = "/" + id(ending, content).orElse(stem) + ending;
        return known(byId).orElse((ending.equals(".form") ? "forms/" : "bpmn/") + module + byId);
    }

    private Optional<String> known(String suffix) {
        return knownNames.stream()
                .filter(it -> StringUtils.endsWithIgnoreCase(it, suffix))
                .findFirst();
    }

    /** Empty for a malformed file, which the check reports later. */
    private static Optional<String> id(String ending, byte[] content) {
        if (!ending.equals(".form")) {
            return MODEL_ID.matcher(new String(content, StandardCharsets.UTF_8))
                    .results()
                    .findFirst()
                    .map(it -> it.group(1));
        }
        return ModelFiles.formId(content);
    }
}
