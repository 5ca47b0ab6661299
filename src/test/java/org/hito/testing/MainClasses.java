package org.hito.testing;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** Hito's classes as ArchUnit reads them. They take hundreds of megabytes, so do not keep them in a static field. */
public final class MainClasses {

    private MainClasses() {}

    public static JavaClasses read() {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.hito");
    }
}
