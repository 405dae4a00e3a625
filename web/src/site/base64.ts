export async function encodeBase64(blob: Blob): Promise<string> {
  const reader = new FileReader();
  await new Promise((resolve, reject) => {
    reader.onload = resolve;
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
  const url = reader.result as string;
  return url.slice(url.indexOf(',') + 1);
}

export const fetchBase64 = async (url: URL): Promise<string> => encodeBase64(await (await fetch(url)).blob());
