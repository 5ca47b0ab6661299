package org.hito.annulment.batch;

import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.platform.Permission;

/**
 * Says who may see and annul the imports of one importer. Each importer declares one as a bean.
 *
 * @param name permanent; its label is {@code import.kind.<name>}
 * @param readable whether the current user may see the import
 * @param permission whether the current user may annul it
 * @param uploadPath the page on which such files are uploaded
 */
public record ImportKind(
        String name,
        Predicate<ImportBatch> readable,
        Function<ImportBatch, Permission> permission,
        Function<ImportBatch, String> uploadPath) {}
