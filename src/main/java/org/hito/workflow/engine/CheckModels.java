package org.hito.workflow.engine;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hito.workflow.region.RegionFolder;
import org.hito.workflow.region.RegionModels;
import org.hito.workflow.validation.ModelFault;

/**
 * The command {@code java -jar hito.jar check-models FOLDER}. It reports the same problems as starting with that folder,
 * without a database or server.
 */
public final class CheckModels {

    private CheckModels() {}

    /** Prints each fault, and returns whether there are only warnings. */
    public static boolean usable(Path path, PrintStream out) {
        RegionFolder folder = RegionFolder.read(path);
        List<ModelFault> faults = new ArrayList<>(folder.faults());
        faults.addAll(new RegionModels(ShippedModels.files(), folder.files()).faults());
        faults.forEach(out::println);
        faults.removeIf(ModelFault::warning);
        out.println(
                faults.isEmpty()
                        ? "%d files, all of them can be used: start Hito with --hito.models-dir=\"%s\""
                                .formatted(folder.files().size(), path)
                        : faults.size() + " to mend");
        return faults.isEmpty();
    }
}
