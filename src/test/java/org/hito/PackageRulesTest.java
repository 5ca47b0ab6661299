package org.hito;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The packages inside a module do not depend on each other in a cycle. */
class PackageRulesTest {

    /** These subpackages count as part of the package around them. */
    private static final Set<String> ADAPTERS = Set.of("web", "process");

    @Test
    void packagesAreFreeOfCycles() {
        slices().assignedFrom(new FeaturePackages())
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("org.hito"));
    }

    private static final class FeaturePackages implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String[] parts = type.getPackageName().split("\\.");
            if (parts.length < 3) {
                return SliceIdentifier.ignore();
            }
            boolean root = parts.length == 3 || ADAPTERS.contains(parts[3]);
            return SliceIdentifier.of(root ? parts[2] : parts[2] + "." + parts[3]);
        }

        @Override
        public String getDescription() {
            return "feature packages";
        }
    }
}
