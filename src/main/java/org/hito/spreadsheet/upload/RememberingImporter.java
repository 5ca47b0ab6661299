package org.hito.spreadsheet.upload;

import java.util.Optional;
import java.util.UUID;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;

/** An importer that remembers answers itself, for everybody who imports into the scope, instead of each user's choice of columns. */
public interface RememberingImporter extends Importer {

    /** The answers that earlier imports give for this file. Empty if its layout is new. */
    Optional<Answers> recall(UUID scope, Mapping mapping);
}
