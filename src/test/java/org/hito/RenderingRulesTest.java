package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.awt.image.BufferedImage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.print.Rendering;
import org.hito.platform.print.SharedRenderings;
import org.hito.testing.MainClasses;
import org.junit.jupiter.api.Test;

/** Every path of calls to a library that renders a PDF, a Word file, a workbook or a picture leads through {@link Rendering}. */
class RenderingRulesTest {

    private static final Pattern RENDERS = Pattern.compile(
            "(?!org\\.hito).*\\.((PdfRendererBuilder|PDDocument|PDFRenderer|PDFMergerUtility|XWPFDocument|(S?XSSF)?Workbook|BufferedImage)"
                    + "\\.<init>|(ImageIO|ImageReader)\\.read)\\(.*");

    private static final Set<String> BOUNDS =
            Set.of(Rendering.class.getName() + ".run", SharedRenderings.class.getName() + ".get");

    @Test
    void noRendererBypassesTheBound() {
        JavaClasses classes = MainClasses.read();

        assertThat(renderers(classes)).hasSizeGreaterThan(6);
        assertThat(unbounded(classes)).as("call these inside Rendering.run").isEmpty();
    }

    @Test
    void aSecondWayToABoundedRendererIsFound() {
        assertThat(unbounded(new ClassFileImporter().importClasses(Bypass.class)))
                .singleElement()
                .asString()
                .contains("Bypass.paint()");
    }

    private static List<JavaAccess<?>> renderers(JavaClasses classes) {
        return classes.stream()
                .flatMap(it -> it.getAccessesFromSelf().stream())
                .filter(it -> RENDERS.matcher(it.getTarget().getFullName()).matches())
                .toList();
    }

    private static List<String> unbounded(JavaClasses classes) {
        return renderers(classes).stream()
                // One job reads uploaded files, one at a time and within limits of its own.
                .filter(it -> !it.getOriginOwner().getSimpleName().equals("TextExtractor"))
                .filter(it -> !isBounded(it, new HashSet<>()))
                .map(JavaAccess::getDescription)
                .toList();
    }

    /** It is in a lambda of a method that calls the bound, or every call of its method is bounded. */
    private static boolean isBounded(JavaAccess<?> access, Set<JavaCodeUnit> seen) {
        JavaCodeUnit origin = access.getOrigin();
        if (access.isDeclaredInLambda()
                && origin.getMethodCallsFromSelf().stream()
                        .anyMatch(it -> BOUNDS.contains(it.getTargetOwner().getName() + "." + it.getName()))) {
            return true;
        }
        return !seen.add(origin)
                || (!origin.getAccessesToSelf().isEmpty()
                        && origin.getAccessesToSelf().stream().allMatch(it -> isBounded(it, seen)));
    }

    static final class Bypass {

        BufferedImage bounded() {
            return Rendering.run(() -> paint());
        }

        BufferedImage direct() {
            return paint();
        }

        private BufferedImage paint() {
            return new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB);
        }
    }
}
