package org.hito.browser;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The content of an invented cluster of real size, as cells that are copied from a workbook. */
final class CoffeeCluster {

    static final String NAME = "Cafés especiales de montaña";

    static final List<String> FIRMS = List.of(
            "Tostadora La Cumbre S.A.S.",
            "Trilladora San Isidro Ltda.",
            "Cooperativa de Caficultores del Suroeste",
            "Exportadora Altos del Río",
            "Finca El Mirador",
            "Empaques Andinos",
            "Despulpadoras Jaramillo",
            "Laboratorio de Catación Aroma",
            "Viveros Semilla Viva",
            "Transportes La Trocha",
            "Cafés de Origen Tres Montes",
            "Abonos Orgánicos del Valle",
            "Secaderos Solares Brisa",
            "Tiendas Grano Nuestro");

    static final List<String> INSTITUTIONS = List.of(
            "Gobernación de la Provincia",
            "Alcaldía de Jardín",
            "Universidad de la Montaña",
            "Centro de Investigación del Grano",
            "Comité Regional Cafetero",
            "Fundación Campo Abierto");

    static final List<String> INSTITUTION_KINDS =
            List.of("PUBLIC_REGIONAL", "PUBLIC_LOCAL", "ACADEMIA", "ACADEMIA", "SUPPORT_PRIVATE", "SUPPORT_PRIVATE");

    static final List<String> PRODUCTS = List.of("Café tostado de origen", "Café verde en microlotes");
    static final List<String> MARKETS = List.of("Corea del Sur", "Países nórdicos", "Tiendas gourmet de Bogotá");

    static final List<String> COMPONENTS = List.of(
            "Fincas de pequeños productores",
            "Viveros y material vegetal",
            "Fertilizantes y bioinsumos",
            "Maquinaria de beneficio",
            "Trilla y selección",
            "Catación y certificación",
            "Investigación en variedades",
            "Crédito y seguros de cosecha",
            "Logística de exportación",
            "Turismo cafetero");

    static final List<String> ACTIONS = List.of(
            "Certificar 40 fincas en buenas prácticas",
            "Montar un laboratorio de calidad compartido",
            "Formar 25 catadores",
            "Registrar la marca colectiva",
            "Participar en la feria de Seúl",
            "Crear un fondo de garantías para cosecha",
            "Renovar 300 hectáreas con variedades resistentes",
            "Implantar la trazabilidad por lote",
            "Abrir una ruta turística del café",
            "Negociar fletes en conjunto",
            "Medir la huella de carbono",
            "Organizar la subasta anual de microlotes",
            "Acompañar a 15 tostadores en diseño de empaque",
            "Publicar un boletín de precios",
            "Preparar el relevo generacional con los colegios rurales");

    private CoffeeCluster() {}

    /** Rows as Excel puts them on the clipboard. */
    static String cells(int rows, IntFunction<List<Object>> row) {
        return IntStream.range(0, rows)
                .mapToObj(row)
                .map(it -> it.stream().map(String::valueOf).collect(Collectors.joining("\t")) + "\r\n")
                .collect(Collectors.joining());
    }
}
