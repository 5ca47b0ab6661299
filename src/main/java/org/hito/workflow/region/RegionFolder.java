package org.hito.workflow.region;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.workflow.validation.ModelFault;
import org.hito.workflow.validation.ModelFiles;
import org.hito.workflow.validation.RegionTranslations;

/** A region's own model files, named like Hito's: {@code bpmn/<module>/<id>.bpmn}, {@code forms/<module>/<id>.form}. */
public record RegionFolder(SortedMap<String, byte[]> files, List<ModelFault> faults) {

    private static final String MODEL =
            "bpmn/[a-z]{1,40}/[\\w-]{1,200}\\.(bpmn|dmn)|forms/[a-z]{1,40}/[\\w-]{1,200}\\.form";

    public static RegionFolder read(Path folder) {
        if (!Files.isDirectory(folder)) {
            return new RegionFolder(new TreeMap<>(), List.of(ModelFault.error(folder.toString(), "", "no-folder")));
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        List<ModelFault> faults = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                if (isReadable(name)) {
                    byte[] content = Files.readAllBytes(file);
                    files.put(ModelFiles.spelledLikeId(name, content), content);
                } else if (!isIgnored(name)) {
                    faults.add(ModelFault.error(name, "", "file-name", String.join(", ", RegionTranslations.ENGLISH)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new RegionFolder(files, faults);
    }

    /** Whether Hito reads a file of this name. */
    public static boolean isReadable(String name) {
        return name.matches(MODEL) || RegionTranslations.ENGLISH.contains(name);
    }

    /** Notes, pictures, hidden files, and what Windows and macOS add to folders and archives. */
    public static boolean isIgnored(String name) {
        return name.matches("(?is)(.*/)?(\\..*|__MACOSX/.*|Thumbs\\.db|desktop\\.ini)|.*\\.(md|txt|png|svg)");
    }
}
