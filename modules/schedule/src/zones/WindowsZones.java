import com.ibm.icu.impl.ICUData;
import com.ibm.icu.impl.ICUResourceBundle;
import com.ibm.icu.util.LocaleData;
import com.ibm.icu.util.UResourceBundle;
import com.ibm.icu.util.VersionInfo;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/// Prints the default IANA time zone for each Windows zone name, starting with those that the most
/// countries use. The source is the Unicode CLDR's `windowsZones` table in ICU4J.
class WindowsZones {
  public static void main(String[] arguments) {
    UResourceBundle zones =
        UResourceBundle.getBundleInstance(
                ICUData.ICU_BASE_NAME, "windowsZones", ICUResourceBundle.ICU_DATA_CLASS_LOADER)
            .get("mapTimezones");
    VersionInfo cldr = LocaleData.getCLDRVersion();
    System.out.println(
        "# windowsZones of the Unicode CLDR " + cldr.getMajor() + ", by scripts/windows-zones.");
    System.out.println("# Copyright © Unicode, Inc. Licence: Unicode-3.0, see NOTICE");
    Map<String, Integer> countries = new TreeMap<>();
    for (int i = 0; i < zones.getSize(); i++) {
      UResourceBundle zone = zones.get(i);
      countries.put(zone.getKey() + "=" + zone.get("001").getString(), zone.getSize());
    }
    countries.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .forEach(line -> System.out.println(line.getKey()));
  }
}
