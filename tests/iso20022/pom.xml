<!-- The libraries of ReadMessages.java. scripts/check-pacs downloads them. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>local</groupId><artifactId>read-messages</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>com.prowidesoftware</groupId><artifactId>pw-iso20022</artifactId><version>SRU2025-10.4.1</version>
    </dependency>
    <dependency><groupId>com.sun.xml.bind</groupId><artifactId>jaxb-impl</artifactId><version>4.0.10</version></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
  </dependencies>
</project>
