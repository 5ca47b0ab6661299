package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.verapdf.core.VeraPDFException;
import org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider;
import org.verapdf.pdfa.Foundries;
import org.verapdf.pdfa.PDFAParser;
import org.verapdf.pdfa.PDFAValidator;
import org.verapdf.pdfa.flavours.PDFAFlavour;
import org.verapdf.pdfa.results.TestAssertion;
import org.verapdf.pdfa.results.ValidationResult;

/** Validates a PDF against every machine-checkable rule of PDF/UA-1. */
public final class PdfUa {

    static {
        VeraGreenfieldFoundryProvider.initialise();
    }

    private PdfUa() {}

    public static void assertConforms(byte[] pdf) throws IOException {
        validate(pdf, PDFAFlavour.PDFUA_1);
    }

    /** Validates a file against PDF/A-2a as well. */
    public static void assertArchival(byte[] pdf) throws IOException {
        assertConforms(pdf);
        validate(pdf, PDFAFlavour.PDFA_2_A);
    }

    private static void validate(byte[] pdf, PDFAFlavour flavour) throws IOException {
        try (PDFAParser parser = Foundries.defaultInstance().createParser(new ByteArrayInputStream(pdf), flavour);
                PDFAValidator validator = Foundries.defaultInstance().createValidator(flavour, false)) {
            ValidationResult result = validator.validate(parser);
            assertThat(result.getTestAssertions().stream()
                            .filter(it -> it.getStatus() != TestAssertion.Status.PASSED)
                            .map(it -> it.getRuleId().getClause() + ": " + it.getMessage()))
                    .isEmpty();
            assertThat(result.getTotalAssertions()).isPositive();
        } catch (VeraPDFException e) {
            throw new AssertionError("No paper that can be read", e);
        }
    }
}
