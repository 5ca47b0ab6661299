package org.hito.spreadsheet.upload;

import java.util.Optional;
import java.util.UUID;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.jspecify.annotations.Nullable;

/**
 * One kind of spreadsheet import, such as that of measurements. {@link Imports} reads the files and maps their columns;
 * the implementation then previews the data and stores them when the user confirms.
 *
 * <p>The {@code scope} is the record that receives the data, such as an initiative. It is null if there is none.
 */
public interface Importer {

    /** A permanent name, which is stored with uploads. The text {@code import.title.<name>} names the upload page. */
    String name();

    /** Checks that the current user may import, and describes the expected file. It is called at every step. */
    ImportSchema authorisedSchema(@Nullable UUID scope);

    /** The path of the page with the upload form. */
    String uploadPath(@Nullable UUID scope);

    /**
     * Prepares the preview of a settled upload and returns its path. It runs in the transaction that stores the upload, and again
     * after each correction of the columns.
     */
    String preview(Upload upload, ImportProgress.Task progress);

    /** The importer's own memory, for everybody who imports into the scope. Without one, each user's choice of columns is remembered. */
    default Optional<AnswerMemory> memory(@Nullable UUID scope) {
        return Optional.empty();
    }
}
